using System.Text;
using CsCheck;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Maintenance.GuestChanges;

public sealed class EditableTextTests
{
    private const string Secret = "Zq7hunter9Xw";
    private const string PrivateKey = $"-----BEGIN PRIVATE KEY-----\n{Secret}\n\n{Secret}\n-----END PRIVATE KEY-----";

    private static readonly int Iterations = Environment.GetEnvironmentVariable("JARVIS_LONG") is null
        ? 2_000
        : 100_000;

    private static readonly Gen<string> PlainLine = Gen.OneOf("", "a = 1", "b = 2", "}", "# größe", "+x", "-y", "@ z");

    private static readonly Gen<string> HiddenLine = Gen.OneOf(
        $"password = {Secret}",
        $"password:\n {Secret}",
        $"url: postgres://app:{Secret}@db/app",
        $"'secret' => '{Secret}',",
        $"requirepass {Secret}",
        $"pass\u001b[0mword={Secret}",
        "a\u200b = 1",
        "x\rrm -rf /",
        "\u001b]0;title\nb = 2\u0007",
        PrivateKey
    );

    private static readonly Gen<string> File = Gen.Select(
        Gen.Frequency((3, PlainLine), (1, HiddenLine)).Array[0, 10],
        Gen.OneOf("\n", "\r\n"),
        (lines, ending) => string.Join('\n', lines).Replace("\n", ending, StringComparison.Ordinal)
    );

    /// <summary>Replaces a range of the shown text. The start is a share of its length.</summary>
    private static readonly Gen<(double Start, int Length, string Text)> Edit = Gen.Select(
        Gen.Double[0, 1],
        Gen.Int[0, 25],
        Gen.OneOf(
            "",
            "\n",
            "new",
            "\nnew\n",
            "\n\n\n\n",
            "#",
            "password:",
            "[redacted]",
            "\u202e",
            "\u2028",
            "-----BEGIN PRIVATE KEY-----\n"
        )
    );

    [Theory]
    [InlineData("utf-8", false, "\n")]
    [InlineData("utf-8", true, "\r\n")]
    [InlineData("utf-16", true, "\r\n")]
    [InlineData("utf-16BE", true, "\n")]
    [InlineData("iso-8859-1", false, "\r\n")]
    public void An_edit_keeps_the_encoding_the_line_endings_and_the_redacted_lines(
        string name,
        bool hasMark,
        string ending
    )
    {
        var encoding = Encoding.GetEncoding(name);
        var file = Open(Encode($"# größe\npassword = {Secret}\n{PrivateKey}\nlimit = 1\nlast"));

        var merged = file.Merge(file.Edit([new("limit = 2\nmöre = 3", "limit = 1")]), line => line);

        Assert.Equal(
            $"# größe\npassword = [redacted]\n{PrivateKey.Replace(Secret, "[redacted]", StringComparison.Ordinal)}\nlimit = 1\nlast",
            file.Text
        );
        Assert.Equal([2, 4, 6], file.LockedLines);
        Assert.Equal(Encode($"# größe\npassword = {Secret}\n{PrivateKey}\nlimit = 2\nmöre = 3\nlast"), merged);

        byte[] Encode(string text) =>
            [.. hasMark ? encoding.GetPreamble() : [], .. encoding.GetBytes(text.ReplaceLineEndings(ending))];
    }

    [Theory]
    [InlineData("a\r\nb\nc\r\nd", null, "e", "a\r\nb\nc\r\nd\r\ne\r\n")]
    [InlineData("a\r\nb\nc\n", "a", "e", "e\r\nb\nc\n")]
    [InlineData("", null, "e", "e\n")]
    [InlineData("a\nb\n", "a\n", "", "b\n")]
    [InlineData("{{generate:x}}\nb\n", "b", "{{generate:x}}", "{{generate:x}}\nfilled\n")]
    public void An_edit_changes_only_its_own_lines(string before, string? old, string text, string after)
    {
        var file = Open(before);

        var merged = file.Merge(file.Edit([new(text, old)]), line =>
            line.Replace("{{generate:x}}", "filled", StringComparison.Ordinal)
        );

        Assert.Equal(after, Encoding.UTF8.GetString(merged));
    }

    [Theory]
    [InlineData($"password = {Secret}\n", "password", "#password", "line 1 has redacted")]
    [InlineData($"password = {Secret}\n", "Zq7", "x", "not in the file")]
    [InlineData($"password:\n {Secret}\n", "password:", "name:", "changes which text is redacted")]
    [InlineData("a\n", "a", "b = [redacted]", "marker")]
    [InlineData("aaa\n", "aa", "b", "more than once")]
    [InlineData("a\0\n", "a", "b", "binary")]
    public void An_unsafe_or_unclear_edit_is_refused(string before, string old, string text, string reason)
    {
        var error = Assert.Throws<WrongStateException>(() =>
        {
            var file = Open(before);
            file.Merge(file.Edit([new TextEdit(text, old)]), line => line);
        });

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_character_that_the_encoding_lacks_is_refused() =>
        Assert.Contains(
            "not in UTF-8",
            Assert.Throws<WrongStateException>(() => Open([0xE4, 0x0A]).Merge("ä\n€\n", line => line)).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void An_unedited_text_keeps_its_bytes() =>
        File.Sample(
            source =>
                Assert.Equal(source, Encoding.UTF8.GetString(Open(source).Merge(Open(source).Text, line => line))),
            iter: Iterations
        );

    [Fact]
    public void No_text_diff_or_refusal_depends_on_a_redacted_value() =>
        Gen.Select(File, Edit)
            .Sample(
                (source, edit) =>
                {
                    var (shown, merged) = Apply(source, edit);
                    Assert.DoesNotContain(
                        "hunter",
                        shown + VisibleText.Create(merged ?? "", RedactFile),
                        StringComparison.Ordinal
                    );
                    Assert.Equal(
                        shown,
                        Apply(source.Replace(Secret, "another1Value", StringComparison.Ordinal), edit).Shown
                    );
                },
                iter: Iterations
            );

    [Fact]
    public void The_file_gains_and_loses_exactly_the_lines_that_the_diff_shows() =>
        Gen.Select(File, Edit)
            .Sample(
                (source, edit) =>
                {
                    if (Apply(source, edit) is not (var shown, { } merged))
                    {
                        return;
                    }

                    var diff = shown.Split("\nDiff:\n")[1].Split('\n');
                    var kept = Split(source).Concat(diff.Where(line => line.StartsWith('+')).Select(line => line[1..]));
                    var written = Split(merged)
                        .Concat(diff.Where(line => line.StartsWith('-')).Select(line => line[1..]));

                    // A line with only invisible text is shown as an empty one.
                    Assert.Equal(
                        kept.Where(line => line.Length > 0).Order(StringComparer.Ordinal),
                        written.Where(line => line.Length > 0).Order(StringComparer.Ordinal)
                    );
                },
                iter: Iterations
            );

    [Fact]
    public void An_output_reveals_no_secret_wherever_it_is_cut()
    {
        var secrets = $"password = {Secret}\n{PrivateKey}\nlogin {new GeneratedPasswords().Fill("{{generate:a}}")}\n";

        // The redactor skips this character quickly.
        var padding = string.Concat(Enumerable.Repeat("#######\n", GuestOutput.WindowBytes / 8));
        for (var cut = 0; cut <= secrets.Length; cut++)
        {
            var start = GuestOutput.Clean(
                (secrets[cut..] + padding)[..GuestOutput.WindowBytes],
                isComplete: true,
                Redact
            );
            var middle = GuestOutput.Clean(
                (padding[..(ChunkRedaction.ContextBytes - cut - 1)] + $"\n{secrets}{padding}")[
                    ..GuestOutput.WindowBytes
                ],
                isComplete: true,
                Redact
            );
            var end = GuestOutput.Clean(secrets[..cut], isComplete: false, Redact);
            Assert.DoesNotMatch("Zq7|9Xw|jvp_|[A-Za-z0-9]{12}", start + middle + end);
        }
    }

    private static string Redact(string text) => SecretRedactor.Default.Redact(text);

    private static string RedactFile(string text) => SecretRedactor.Default.RedactFile("/etc/app.conf", text);

    private static EditableText Open(string text) => Open(Encoding.UTF8.GetBytes(text));

    private static EditableText Open(byte[] bytes) => new("app.conf", bytes, RedactFile);

    private static string[] Split(string text)
    {
        var lines = text.Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n');
        return lines[^1] is "" ? lines[..^1] : lines;
    }

    /// <summary>Returns everything that a requester learns, and the new file unless the edit is refused.</summary>
    private static (string Shown, string? Merged) Apply(string source, (double Start, int Length, string Text) edit)
    {
        var file = Open(source);
        var start = (int)(edit.Start * file.Text.Length);
        var newText = file.Text[..start] + edit.Text + file.Text[Math.Min(start + edit.Length, file.Text.Length)..];
        var shown = $"{file.Text} {file.Version} {string.Join(',', file.LockedLines)}";
        try
        {
            var merged = file.Merge(newText, line => line);
            var diff = PlanBlocks.ForWrite(new("/a", "/a", [], merged, "644", "root"), file.Text, newText);
            return ($"{shown}\nDiff:\n{string.Join('\n', diff.Lines)}", Encoding.UTF8.GetString(merged));
        }
        catch (WrongStateException e)
        {
            return ($"{shown} {e.Message}", null);
        }
    }
}
