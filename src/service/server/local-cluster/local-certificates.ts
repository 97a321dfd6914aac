/** The folder with the CA and the certificates, within the directory of a local cluster. */
export const certificatesFolder = "certificates";

/** The name in the certificate of the local client. */
export const clientName = "client";
