package dev.drydock.build.licence;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The licences under which Drydock may ship a library. POMs spell their names in many ways. */
enum Licence {
    APACHE("Apache-2.0", "(the )?apache[ -]((software )?license,? )?(version )?2(\\.0)?"),
    MIT("MIT", "(the )?mit( license)?"),
    BSD_2("BSD-2-Clause", "bsd[ -]2-clause( license)?"),
    BSD_3("BSD-3-Clause", "bsd[ -]3-clause( license)?"),
    BSD("BSD", "(the )?bsd( license)?");

    private final String title;
    private final String spellings;

    Licence(String title, String spellings) {
        this.title = title;
        this.spellings = spellings;
    }

    static Optional<Licence> named(String name) {
        return Arrays.stream(values())
                .filter(each -> Pattern.matches("(?i)" + each.spellings, name))
                .findFirst();
    }

    @Override
    public String toString() {
        return title;
    }
}
