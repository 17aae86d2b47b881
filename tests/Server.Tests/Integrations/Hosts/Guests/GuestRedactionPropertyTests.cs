using System.Text;
using CsCheck;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Two files that differ only in their secrets look the same, wherever a reader cuts them and whatever it searches.</summary>
public sealed class GuestRedactionPropertyTests
{
    private const int SecretLength = 28;

    private static readonly Gen<string> Secrets = Gen.String[Gen.Char.AlphaNumeric, SecretLength, SecretLength];

    private static readonly Gen<string> Templates = Gen.OneOf(
            "listen 80;",
            "# Büro",
            "password: §",
            "DB_PASSWORD=§",
            "  \"apiKey\": \"§\",",
            "define('DB_PASSWORD', '§');",
            "<password>§</password>",
            "requirepass §",
            "url = postgres://app:§@db/app",
            "Authorization: Bearer §",
            "ghp_§",
            "admin:$2y$§",
            "token\u001b[0m=§",
            "pass\u200bword=§",
            "-----BEGIN PRIVATE KEY-----\n§\n§\n-----END PRIVATE KEY-----"
        )
        .Array[1, 5]
        .Select(Gen.OneOf("\n", "\r\n"), (lines, end) => string.Join(end, lines) + end);

    [Fact]
    public void No_part_of_a_file_depends_on_a_secret() =>
        Gen.Select(Templates, Secrets, Secrets, Gen.Double.Unit, Gen.Int[1, 60])
            .Sample(
                (template, first, second, position, length) =>
                {
                    Assert.Equal(Read(first), Read(second));

                    string Read(string secret)
                    {
                        var bytes = Encoding.UTF8.GetBytes(Fill(template, secret));
                        var start = (int)(position * bytes.Length);
                        return ChunkRedaction.Redact(bytes, start, Math.Min(length, bytes.Length - start), text =>
                            VisibleText.Create(text, Redact)
                        );
                    }
                },
                iter: 1000
            );

    [Fact]
    public void No_search_depends_on_a_secret() =>
        Gen.Select(Templates, Secrets, Secrets, Gen.Double.Unit, Gen.Int[1, 20])
            .Sample(
                (template, first, second, position, length) =>
                {
                    // The best guess is a part of the real text.
                    var plain = PlainText.Stripped(Fill(template, first));
                    var guess = string.Concat(plain.Skip((int)(position * plain.Length)).Take(length));
                    Assert.Equal(Search(first), Search(second));

                    IReadOnlyList<string> Search(string secret) =>
                        GuestTextSearch.FindLines(Fill(template, secret), guess, Redact);
                },
                iter: 1000
            );

    [Fact]
    public void A_search_counts_the_matching_lines_that_it_leaves_out()
    {
        var lines = GuestTextSearch.FindLines(string.Concat(Enumerable.Repeat("Host(a)\n", 16)), "host(", text => text);

        Assert.Equal(["10: Host(a)", "(6 more lines not shown)"], lines.Skip(9));
    }

    private static string Redact(string text) => SecretRedactor.Default.RedactFile("/etc/app.conf", text);

    private static string Fill(string template, string secret) =>
        template.Replace("§", secret, StringComparison.Ordinal);
}
