using System.Text;
using CsCheck;
using Jarvis.Integrations.Hosts;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Sends names and arguments that are special to shells, terminals or programs to a real SSH server.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class HostileNameTests
{
    private const int Batch = 200;
    private const int MaxNameBytes = 255;
    private static readonly bool IsLongRun = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1";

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
    public async Task D02_hostile_names_and_arguments_arrive_unchanged_by_shell_and_by_SFTP()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (pool, host) = (
            rig.Server.Services.GetRequiredService<SshConnectionPool>(),
            rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1")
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
                        .CreateDirectory(Path.Combine(rig.Host.StubFolder, $"names{Interlocked.Increment(ref rounds)}"))
                        .FullName;
                    var files = texts
                        .Where(t =>
                            !t.Contains('/', StringComparison.Ordinal)
                            && t is not ("." or "..")
                            && Encoding.UTF8.GetByteCount(t) <= MaxNameBytes
                        )
                        .Distinct()
                        .Select(t => $"{folder}/{t}")
                        .ToList();
                    // A command creates each file, SFTP writes it under the same name, and a command reads it back.
                    Assert.Equal(0, (await rig.RunAsync(new(["touch", "--", .. files]))).ExitCode);
                    using (var channel = await pool.AcquireAsync(host, SshPurpose.Files, Stop))
                    {
                        foreach (var file in files)
                        {
                            await using var stream = await channel.Sftp.OpenAsync(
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
                iter: IsLongRun ? 10_000 / Batch : 2,
                threads: 1
            );
    }
}
