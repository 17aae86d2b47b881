namespace Jarvis.Safety.Tests.Redaction;

/// <summary>The corpus is model-labelled, and all of its secrets are made up.</summary>
public sealed class FileRedactionTests
{
    private static readonly List<CorpusFile> Corpus = RedactionCorpus.Read(
        Path.Combine(AppContext.BaseDirectory, "Redaction", "Corpus")
    );

    [Fact]
    public void I04_the_corpus_shows_no_secret_and_locks_no_harmless_line()
    {
        var score = RedactionCorpus.Score(Corpus);

        TestContext.Current.TestOutputHelper!.WriteLine($"{score}");
        Assert.True(score is { Secrets: > 200, Shown: [], Locked: [] }, $"{score}");
    }

    /// <summary>It was written without sight of the first corpus or of the rules.</summary>
    [Fact]
    public void The_second_corpus_shows_no_secret_and_locks_few_harmless_lines()
    {
        var files = RedactionCorpus.Read(Path.Combine(AppContext.BaseDirectory, "Redaction", "SecondCorpus"));

        var score = RedactionCorpus.Score(files);

        Assert.True(score is { Secrets: 230, Shown: [], Locked.Count: <= 6 }, $"{score}");
    }

    [Fact]
    public void The_lines_are_kept_and_neither_their_endings_nor_a_second_pass_change_the_result() =>
        Assert.All(Corpus, file =>
        {
            var redacted = Redact(file.Path, file.Text);

            Assert.Equal(file.Text.AsSpan().Count('\n'), redacted.AsSpan().Count('\n'));
            Assert.Equal(ToWindows(redacted), Redact(file.Path, ToWindows(file.Text)));
            Assert.Equal(redacted, Redact(file.Path, redacted));
        });

    /// <summary>A rule that took quadratic time would not end.</summary>
    [Theory]
    [InlineData("key=")]
    [InlineData("key=\"")]
    [InlineData("id=[ ")]
    [InlineData("token: [\n")]
    [InlineData("{a: ")]
    [InlineData("a")]
    [InlineData(" ")]
    [InlineData("\n")]
    [InlineData("aB3/")]
    [InlineData("x://a:")]
    [InlineData("mysql curl echo ")]
    [InlineData("<key ")]
    [InlineData("<a>b ")]
    [InlineData("-----BEGIN A-----")]
    [InlineData("password:\n - ")]
    public void A_secret_is_found_after_256_KiB_of_repeated_text(string unit)
    {
        var text = string.Concat(Enumerable.Repeat(unit, 256 * 1024 / unit.Length)) + "\n\npassword = zzzzzz\n";

        Assert.DoesNotContain("zzz", Redact("/etc/app.conf", text)[^30..], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("password: correct horse staple", "password: [redacted]")]
    [InlineData("url: rtsp://admin:p@ssword@10.0.0.9/a", "url: rtsp://admin:[redacted]@10.0.0.9/a")]
    [InlineData("password: |\n  one\n  two\nport: 1", "password: |\n  [redacted]\n  [redacted]\nport: 1")]
    [InlineData("""{"user":"a","token":"b c d","port":1}""", """{"user":"a","token":"[redacted]","port":1}""")]
    [InlineData("login jvp_ABCDEFGHJKLMNPQRSTUVWXYZabcd", "login [redacted]")]
    [InlineData("URL=postgres://wiki:Tulip7field@db", "URL=postgres://wiki:[redacted]@db")]
    [InlineData("note: known-to-jarvis", "note: [redacted]")]
    public void Only_the_value_is_replaced(string text, string expected) =>
        Assert.Equal(expected, new SecretRedactor(["known-to-jarvis"]).RedactFile("/etc/app.conf", text));

    [Theory]
    [InlineData("UPID:pve1:000A1B2C:03D4E5F6:6789ABCD:vzdump:101:root@pam:")]
    [InlineData("pulled 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    [InlineData("pbs:backup/vm/101/2027-01-09T02:00:00Z")]
    public void A_log_keeps_its_identifiers(string line)
    {
        Assert.Equal(line, Redact("/var/log/syslog", line));
        Assert.Equal(line, SecretRedactor.Default.Redact(line));
    }

    [Theory]
    [InlineData("password: !secret mqtt_password")]
    [InlineData("POSTGRES_PASSWORD: ${DB_PASSWORD}")]
    [InlineData("proxy_set_header Authorization $http_authorization;")]
    [InlineData("""sed -i "s/^password=.*/password={{generate:a}}/" /etc/x""")]
    [InlineData("PUBLIC_KEY=abc123456")]
    [InlineData("proxy_pass: http://x")]
    public void A_line_without_a_secret_is_readable_everywhere_and_can_be_written(string line)
    {
        Assert.Equal(line, Redact("/etc/app.conf", line));
        Assert.Equal(line, SecretRedactor.Default.Redact(line));
        Assert.False(SecretRedactor.Default.ContainsSecret(line));
    }

    private static string Redact(string path, string text) => SecretRedactor.Default.RedactFile(path, text);

    private static string ToWindows(string text) => "\uFEFF" + text.Replace("\n", "\r\n", StringComparison.Ordinal);
}
