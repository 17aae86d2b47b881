using System.Text;
using CsCheck;
using Jarvis.Server.Ssh;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Ssh;

/// <summary>Names and arguments that mean something to a shell, to a terminal or to a program, sent to a real host.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class HostileNameTests
{
    private const int Batch = 200;
    private const int LongestName = 255;
    private static readonly bool Long = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1";

    private static readonly Gen<string> Hostile = Gen.OneOf(
            Any(
                "'",
                "\"",
                "\\",
                "`id`",
                "$(id)",
                "$HOME",
                "${IFS}",
                "-",
                "--",
                "-rf",
                "--help",
                " ",
                "  ",
                "\n",
                "\r",
                "\t",
                "\b",
                "\u001b[2J",
                "\u001b]52;c;x\a",
                "\u007f",
                "*",
                "?",
                "[a-z]",
                "{a,b}",
                "~",
                "!!",
                "#",
                ";",
                "&&",
                "|",
                ">",
                "<x",
                "(",
                ")",
                "%s",
                "%n",
                "%00",
                "%2e%2e",
                "..",
                ".",
                "\\n",
                "\\x41",
                "=",
                ":",
                "é",
                "e\u0301",
                "\u00a0",
                "\u200b",
                "\u202e",
                "\ufeff",
                "😀",
                "ﷺ",
                "\u2028",
                "con",
                "a"
            ),
            Gen.Int[1, 0x2fff].Select(i => char.ConvertFromUtf32(i))
        )
        .Array[1, 12]
        .Select(string.Concat);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private static Gen<string> Any(params string[] words) => Gen.Int[0, words.Length - 1].Select(i => words[i]);

    [Fact]
    public async Task D02_hostile_names_and_arguments_arrive_by_shell_and_by_SFTP_as_they_are()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (pool, host) = (
            rig.Server.Services.GetRequiredService<SshPool>(),
            rig.Server.Services.GetRequiredService<SshHosts>().Get("lab", "pve1")
        );
        var rounds = 0;
        await Hostile
            .Array[Batch]
            .SampleAsync(
                async texts =>
                {
                    Assert.Equal(
                        string.Join('\0', texts) + '\0',
                        (await rig.RunAsync(new(["printf", "%s\\0", .. texts]))).Output
                    );

                    var folder = Directory
                        .CreateDirectory(Path.Combine(rig.Host.Programs, $"names{Interlocked.Increment(ref rounds)}"))
                        .FullName;
                    var files = texts
                        .Where(t =>
                            !t.Contains('/', StringComparison.Ordinal)
                            && t is not ("." or "..")
                            && Encoding.UTF8.GetByteCount(t) <= LongestName
                        )
                        .Distinct()
                        .Select(t => $"{folder}/{t}")
                        .ToList();
                    // Made by a program, written by SFTP under the same name, and read by a program again.
                    Assert.Equal(0, (await rig.RunAsync(new(["touch", "--", .. files]))).ExitCode);
                    using (var channel = await pool.EnterAsync(host, SshPurpose.Files, Stop))
                    {
                        foreach (var file in files)
                        {
                            await using var stream = await channel.Files.OpenAsync(
                                file,
                                FileMode.Open,
                                FileAccess.Write,
                                Stop
                            );
                            await stream.WriteAsync(Encoding.UTF8.GetBytes(file), Stop);
                        }
                    }

                    Assert.Equal(
                        string.Join('\0', files) + '\0',
                        (
                            await rig.RunAsync(
                                new(["sh", "-c", "for f; do cat -- \"$f\"; printf '\\0'; done", "sh", .. files])
                            )
                        ).Output
                    );
                    Assert.Equal(files.Count, Directory.EnumerateFileSystemEntries(folder).Count());
                    Directory.Delete(folder, recursive: true);
                },
                iter: Long ? 10_000 / Batch : 2,
                threads: 1
            );
    }
}
