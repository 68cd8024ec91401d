import DefaultTheme from 'vitepress/theme-without-fonts';
import { onMounted } from 'vue';
import './style.css';

/** The front door sends its query as `?search=…`. VitePress has no API for its search, but restores the last query. */
function openAskedSearch() {
  const query = new URLSearchParams(location.search).get('search');
  if (query === null) return;
  history.replaceState(history.state, '', location.pathname);
  sessionStorage.setItem('vitepress:local-search-filter', query);
  document.querySelector('#local-search button').click();
}

/**
 * VitePress remembers the place in a page only if its router follows a link, and scrolls to the top when it starts. So
 * the way back from a scenario needs both steps here.
 */
function keepPlace() {
  const place = history.state?.scrollPosition;
  if (place !== undefined) requestAnimationFrame(() => scrollTo(0, place));
  addEventListener('click', ({ target }) => {
    if (target.closest('a[target=_self]')) history.replaceState({ scrollPosition: scrollY }, '');
  });
}

export default {
  extends: DefaultTheme,
  setup() {
    onMounted(keepPlace);
    onMounted(openAskedSearch);
  },
  enhanceApp({ router, siteData }) {
    // The router cannot show the front door, to which the page for a wrong address links.
    router.onBeforeRouteChange = (to) => {
      if (import.meta.env.SSR || to !== siteData.value.base) return true;
      location.assign(to);
      return false;
    };
  },
};
