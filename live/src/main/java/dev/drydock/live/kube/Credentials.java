package dev.drydock.live.kube;

import dev.drydock.live.fleet.FleetException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The token and keys of one control plane. The API server makes its own certificate. */
final class Credentials {
    private Credentials() {}

    /** Writes the files that the components' flags name, and returns the administrator's token. */
    static String write(Components components, String server) {
        String token = UUID.randomUUID().toString();
        components.write("tokens", token + ",admin,admin,system:masters\n");
        components.write("config", """
                apiVersion: v1
                kind: Config
                current-context: own
                contexts: [{name: own, context: {cluster: own, user: own}}]
                clusters: [{name: own, cluster: {server: "%s", certificate-authority: apiserver.crt}}]
                users: [{name: own, user: {token: "%s"}}]
                """.formatted(server, token));
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair pair = generator.generateKeyPair();
            components.write(
                    "accounts.key", pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
            components.write("accounts.pub", pem("PUBLIC KEY", pair.getPublic().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new FleetException("this Java runtime cannot make a P-256 key: " + e.getMessage(), e);
        }
        return token;
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }

    /** Returns a context that trusts only these certificates. */
    static SSLContext trusting(String pem) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            var bytes = new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(bytes)) {
                store.setCertificateEntry("server" + store.size(), each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new FleetException("cannot read the certificate of the API server: " + e.getMessage(), e);
        }
    }
}
