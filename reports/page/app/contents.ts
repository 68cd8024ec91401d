/** The text of an element of the page that holds data. */
export const contentOf = (id: string): string => document.getElementById(id)?.textContent.trim() ?? '';
