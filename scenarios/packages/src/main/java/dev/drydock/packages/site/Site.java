package dev.drydock.packages.site;

import dev.drydock.build.licence.Component;
import dev.drydock.build.licence.Libraries;
import dev.drydock.build.licence.ThirdPartyList;
import dev.drydock.report.text.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The manual as a folder of web pages. The folder links to nothing outside itself but the lab page and the Javadoc, so it can
 * be placed anywhere beside those.
 *
 * @param installation has the Markdown as a package has it, and the files that this links to
 * @param checkout has the supplements for lists of licences
 */
public record Site(Path installation, String version, Path checkout) {
    /** The folder of the pages. */
    public static final String FOLDER = "manual";

    /** The file beside that folder, which leads to the start page. */
    public static final String ENTRANCE = "manual.html";

    private static final String LUNR = "META-INF/resources/webjars/lunr/2.3.9/lunr.min.js";

    /** Returns a page that leads to the site; the address of the site's folder is relative to that page. */
    public static String entrance(String folder) {
        return Frame.forwarding(folder + "/" + Links.page(Contents.START));
    }

    /**
     * Writes {@value #FOLDER} and {@value #ENTRANCE}.
     *
     * @param parent the folder that gets both
     * @param lab the name of the lab page in that folder
     * @param javadoc the folder of the Javadoc, relative to both that folder and the installation; if it is missing beside the
     *     site, links to it become text
     */
    public void write(Path parent, String lab, String javadoc) throws IOException {
        Path folder = Files.createDirectories(parent.resolve(FOLDER));
        LabLinks labLinks = LabLinks.of(installation, "../" + lab);
        boolean hasJavadoc = Files.isDirectory(parent.resolve(javadoc));
        Links links = new Links(installation, labLinks, javadoc, hasJavadoc);
        Contents contents = Contents.read(installation);
        Frame frame = new Frame(
                contents,
                version,
                "../" + lab,
                Optional.of("../" + javadoc + "/index.html").filter(any -> hasJavadoc));

        Keywords keywords = new Keywords();
        List<Object> entries = new ArrayList<>();
        for (String source : contents.sources()) {
            Article article = Article.read(installation, source, links, labLinks);
            Files.writeString(folder.resolve(article.address()), frame.around(article));
            entries.addAll(article.searchEntries(keywords));
        }
        keywords.requireAllTaken();
        for (Map.Entry<String, String> file : links.files().entrySet()) {
            Path copy = folder.resolve(file.getValue());
            if (Links.isImage(file.getKey())) {
                Files.copy(installation.resolve(file.getKey()), copy);
            } else {
                Files.writeString(copy, frame.around(Article.showing(installation, file.getKey(), labLinks)));
            }
        }
        writeRedirects(folder, links);
        Files.writeString(parent.resolve(ENTRANCE), entrance(FOLDER));

        // A page from a disk can load a script, but no JSON file.
        Files.writeString(folder.resolve("entries.js"), "globalThis.manualEntries = " + JsonText.line(entries) + ";\n");
        copy(Site.class.getResource("site.css"), folder.resolve("site.css"));
        copy(Site.class.getResource("search.js"), folder.resolve("search.js"));
        copy(Site.class.getResource("ranking.js"), folder.resolve("ranking.js"));
        copy(lunr(), folder.resolve("lunr.js"));
        Files.writeString(
                folder.resolve(ThirdPartyList.FILE),
                ThirdPartyList.of("Third-party software in Drydock's manual", "M", List.of(searchLibrary(checkout))));
    }

    private static void writeRedirects(Path folder, Links links) throws IOException {
        Properties redirects = new Properties();
        try (InputStream in = Site.class.getResourceAsStream("redirects.properties")) {
            redirects.load(in);
        }
        for (String page : redirects.stringPropertyNames()) {
            String address =
                    links.address(Contents.SOURCE, redirects.getProperty(page)).orElseThrow();
            Files.writeString(folder.resolve(Links.page("docs/" + page)), Frame.forwarding(address));
        }
    }

    /** Describes the only third-party software in the site. */
    public static Component searchLibrary(Path checkout) throws IOException {
        try {
            URI file =
                    ((JarURLConnection) lunr().openConnection()).getJarFileURL().toURI();
            Path jar = Path.of(file);
            return new Libraries(checkout)
                    .of(jar, jar)
                    .remark("The file " + FOLDER + "/lunr.js, for the manual's search.");
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    private static URL lunr() throws IOException {
        URL script = Site.class.getClassLoader().getResource(LUNR);
        if (script == null) {
            throw new IOException("the class path must have " + LUNR + ": name the version of pom.xml in Site.java");
        }
        return script;
    }

    private static void copy(URL resource, Path file) throws IOException {
        try (InputStream in = resource.openStream()) {
            Files.copy(in, file);
        }
    }
}
