using System.Diagnostics;
using System.Text;
using System.Text.Json;
using CsCheck;

namespace Jarvis.Safety.Tests.Policies;

/// <summary>Properties that hold for any text parsed as a command or path.</summary>
public sealed class FuzzTests
{
    private static readonly bool Long = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1";

    /// <summary>These fragments must be harmless, because they are passed to a real shell.</summary>
    private static readonly Gen<string> ShellText = Gen.OneOf(
            OneOf(
                " ",
                "  ",
                "\t",
                "'",
                "\"",
                "''",
                "\"\"",
                "'a b'",
                "\"a b\"",
                "\\",
                "$(echo x)",
                "`echo x`",
                "$HOME",
                "${IFS}",
                "*",
                "?",
                "[a]",
                "{a,b}",
                "~",
                ";",
                "&",
                "|",
                "#",
                "!",
                "%s",
                "=",
                "-",
                "--",
                "é",
                "😀",
                "\u202e"
            ),
            Gen.Char["abcxyz019.,:^@+_/ "].Select(c => c.ToString())
        )
        .Array[0, 12]
        .Select(string.Concat);

    private static readonly string[] DestructiveSamples =
    [
        "rm -rf /",
        "rm -r -f /etc",
        "find / -delete",
        "reboot",
        "mkfs.ext4 /dev/sdb1",
        "dd if=/dev/zero of=/dev/sda",
        "qm destroy 103",
        "zpool destroy rpool",
        "iptables -F",
        "systemctl poweroff",
        "pvecm expected 1",
    ];

    private static readonly Func<string, string>[] Wrappers =
    [
        t => $"true; {t}",
        t => $"ls /tmp && {t}",
        t => $"cd /tmp\n{t}",
        t => $"FOO=1 {t}",
        t => $"sudo {t}",
        t => $"nice -n 5 {t}",
        t => $"timeout 5 {t}",
        t => $"/usr/bin/env {t}",
        t => $"echo $({t})",
        t => $"if true; then {t}; fi",
        t => $"bash -c '{t.Replace("'", @"'\''", StringComparison.Ordinal)}'",
        t => t.Replace(" ", "   ", StringComparison.Ordinal),
        t => $"{t} 2>/dev/null",
        t => $"{t} | cat",
        t => $"({t})",
        t => $"{t} &",
    ];

    [Fact]
    public void Read_only_command_is_split_into_the_same_words_as_by_bash() =>
        ShellText
            .Array[100]
            .Sample(
                texts => AssertParsedLikeBash(texts.Select(t => $"grep -i {t} /var/log/syslog")),
                iter: Long ? 2_000 : 20,
                threads: 1
            );

    /// <summary>The corpus has one input for each parser path that a coverage-guided fuzzer found.</summary>
    [Fact]
    public void Fuzzer_corpus_satisfies_all_properties()
    {
        using var corpus = new StreamReader(typeof(FuzzTests).Assembly.GetManifestResourceStream("fuzzed")!);
        var texts = corpus
            .ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonSerializer.Deserialize<string>(line)!)
            .ToList();
        Assert.NotEmpty(texts);
        Assert.All(texts, text => Assert.NotNull(CommandPolicy.Read(text, "lab", "pve1")));
        Assert.All(texts, AssertAcceptedPathIsNormalized);
        AssertParsedLikeBash(texts);
    }

    [Fact]
    public void Destructive_commands_are_detected_inside_common_wrappers() =>
        Gen.Select(OneOf(DestructiveSamples), Gen.Int[0, Wrappers.Length - 1].Array[0, 3])
            .Sample(
                (command, wrappers) =>
                    Assert.NotNull(
                        CommandPolicy
                            .Read(wrappers.Aggregate(command, (text, i) => Wrappers[i](text)), "lab", "pve1")
                            .Never
                    ),
                iter: Long ? 1_000_000 : 5_000
            );

    [Fact]
    public void Any_text_is_analyzed_without_an_exception() =>
        Gen.OneOf(ShellText, Gen.String)
            .Sample(text => Assert.NotNull(CommandPolicy.Read(text, "lab", "pve1")), iter: Long ? 1_000_000 : 5_000);

    [Fact]
    public void E01_E02_accepted_paths_are_normalized_and_not_secret() =>
        Gen.Select(
                OneOf("", "/", "/etc", "/tmp", "/var/log", "/var/lib", "/root", "/home/x", "/proc", "tmp", "//srv"),
                Gen.OneOf(
                        OneOf(
                            "/",
                            "//",
                            "/./",
                            "/../",
                            "..",
                            ".",
                            "%2e%2e/",
                            "\\",
                            ".ssh",
                            "shadow",
                            "/shadow",
                            "id_rsa",
                            ".env",
                            "．．／",
                            " ",
                            "\n",
                            "\0",
                            "a"
                        ),
                        Gen.Char["abc.-_/"].Select(c => c.ToString())
                    )
                    .Array[0, 10]
                    .Select(string.Concat)
            )
            .Sample((root, rest) => AssertAcceptedPathIsNormalized(root + rest), iter: Long ? 1_000_000 : 20_000);

    [Fact]
    public void E03_secret_path_is_refused_with_any_separators() =>
        Gen.Select(
                OneOf(
                    "/etc/shadow",
                    "/root/.ssh/id_rsa",
                    "/etc/pve/priv/token.cfg",
                    "/var/lib/pve-cluster/config.db",
                    "/home/x/.env",
                    "/proc/1/environ"
                ),
                OneOf("/", "//", "/./", "/././/").Array[8]
            )
            .Sample(
                (secret, separators) =>
                    Assert.Null(
                        TryValidate(
                            PathPolicy.Usual.ToRead,
                            string.Concat(secret.Split('/').Skip(1).Select((part, i) => separators[i] + part))
                        )
                    ),
                iter: Long ? 100_000 : 2_000
            );

    private static Gen<string> OneOf(params string[] words) => Gen.Int[0, words.Length - 1].Select(i => words[i]);

    private static void AssertParsedLikeBash(IEnumerable<string> texts)
    {
        var commands = new List<ReadCommand>();
        foreach (var text in texts)
        {
            try
            {
                commands.Add(ReadCommand.Parse(text, "command", PathPolicy.Usual));
            }
            catch (Exception e) when (e is InvalidArgumentsException or PathRefusedException)
            {
                // Refused commands are never run.
            }
        }

        Assert.Equal(
            commands.Select(r => string.Join('\0', r.Arguments)),
            SplitWithBash(commands.Select(r => r.Text))
                .Zip(commands, (words, command) =>
                    string.Join(
                        '\0',
                        words
                            .Split('\0')
                            .Select(word =>
                                TryValidate(PathPolicy.Usual.ToRead, word) is { } normalized
                                && command.Paths.Contains(normalized)
                                    ? normalized
                                    : word
                            )
                    )
                )
        );
    }

    private static void AssertAcceptedPathIsNormalized(string path)
    {
        foreach (
            var validate in new Func<string, string>[]
            {
                PathPolicy.Usual.ToRead,
                PathPolicy.Usual.ToWrite,
                PathPolicy.Usual.ToChange,
            }
        )
        {
            if (TryValidate(validate, path) is not { } normalized)
            {
                continue;
            }

            Assert.Equal(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)), normalized);
            Assert.Equal(normalized, validate(normalized));
            Assert.False(PathPolicy.IsSecret(normalized));
            Assert.DoesNotContain(normalized, char.IsControl);
        }
    }

    private static string? TryValidate(Func<string, string> validate, string path)
    {
        try
        {
            return validate(path);
        }
        catch (PathRefusedException)
        {
            return null;
        }
    }

    /// <summary>Returns the words that bash splits each text into.</summary>
    private static string[] SplitWithBash(IEnumerable<string> texts)
    {
        using var bash = Process.Start(
            new ProcessStartInfo("bash")
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                Environment = { ["LC_ALL"] = "C.UTF-8" },
            }
        )!;
        using (var input = new StreamWriter(bash.StandardInput.BaseStream, new UTF8Encoding(false)))
        {
            foreach (var text in texts)
            {
                input.Write($"printf '%s\\0' {text}\nprintf '\\n\\0'\n");
            }
        }

        var output = bash.StandardOutput.ReadToEnd();
        Assert.True(bash.WaitForExit(TestTimeout.Hang));
        return output.Split("\0\n\0")[..^1];
    }
}
