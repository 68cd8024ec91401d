/** Bytes in JSON. */
export type Base64 = string;
