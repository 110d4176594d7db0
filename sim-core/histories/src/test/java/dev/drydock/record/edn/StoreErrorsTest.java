package dev.drydock.record.edn;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreErrorsTest {
    private final StoreErrors errors = new StoreErrors();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[:key-does-not-exist \"no such key\"]",
                "[:key-does-not-exist nil]",
                "[\"key-does-not-exist\", null]",
                "\"KEY_DOES_NOT_EXIST\"",
                "\"KeyDoesNotExist\"",
                ":not-found",
                ":store/key-not-found",
                "[:error :not-found]",
                "20",
                "[20, \"gone\"]",
                "{\"type\":\"error\",\"code\":20,\"text\":\"gone\"}",
                "{:type :rpc-error, :code 20, :name :key-does-not-exist}",
                "{:errorCode 100, :message \"Key not found\"}",
                "404",
                "404 Not Found",
                "\"ErrNoKey\"",
                "\"NoSuchKey\"",
                "\"KeyNotFoundException\"",
                "\"redis: nil\"",
                "\"get x: not found\"",
                "\"key 'a' does not exist\"",
                "\"rpc error: code = NotFound desc = gone\"",
                "[:key-does-not-exist \"a text that was cut o"
            })
    void aMissingKeyHasManyNames(String error) {
        assertThat(errors.of(error)).isEqualTo(FailureReason.NO_KEY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[:precondition-failed \"key not found with 3\"]",
                "22",
                "{\"code\": 22}",
                "\"PreconditionFailed\"",
                ":value-mismatch"
            })
    void anotherValueIsAnAnswer(String error) {
        assertThat(errors.of(error)).isEqualTo(FailureReason.OTHER_VALUE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":net-timeout",
                "[:node-not-found \"n4\"]",
                ":leader-not-found",
                "\"ErrLeaderNotFound\"",
                "\"table 'kv' not found\"",
                "\"keyspace kv does not exist\"",
                "\"NoKeyspace\"",
                "\"java.lang.ClassNotFoundException\"",
                "\"timed out: key not found yet\"",
                "[:temporarily-unavailable \"key not found in cache\"]",
                "[:crash \"KeyError: no such key\"]",
                "[:unknown \"key does not exist\"]",
                "{\"code\": 13, \"text\": \"key not found\"}",
                "{\"code\": 1020, \"text\": \"key not found\"}",
                "{:code 20, :codeName \"IllegalOperation\"}",
                "[:txn-conflict \"precondition failed\"]",
                ":generation-mismatch",
                "200",
                "[]",
                "{:a",
                "["
            })
    void otherErrorsSayNothingAboutTheValue(String error) {
        assertThat(errors.of(error)).isEqualTo(FailureReason.UNRELATED);
    }

    @Test
    void aCompareAndSetThatOnlyFailedGivesNoReason() {
        assertThat(errors.of(":did-not-succeed")).isEqualTo(FailureReason.UNSTATED);
    }
}
