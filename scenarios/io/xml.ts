import XmlBuilder from 'fast-xml-builder';

/** XML 1.0 cannot contain these characters, not even escaped. */
const FORBIDDEN = /[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/g;

const builder = new XmlBuilder({
  ignoreAttributes: false,
  attributesGroupName: '$',
  attributeNamePrefix: '',
  textNodeName: '_',
  format: true,
  suppressEmptyNode: true,
  suppressBooleanAttributes: false,
});

/** Writes an object as elements. `$` has the attributes of an element, `_` its text, and a list repeats it. */
export const xmlOf = (elements: object): string => builder.build(elements).replace(FORBIDDEN, '\ufffd');
