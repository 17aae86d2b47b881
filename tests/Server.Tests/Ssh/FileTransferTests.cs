using Jarvis.Safety;
using Jarvis.Server.Ssh;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Ssh;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class FileTransferTests
{
    private const long Long = 4L << 30;
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(10);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_copy_that_is_cancelled_or_cut_off_leaves_nothing_behind(bool cut)
    {
        await using var other = await Sshd.StartAsync();
        await using var rig = await SshRig.StartAcceptedAsync(other.Settings("pve2", 1));
        Assert.True(
            await rig
                .Server.Services.GetRequiredService<SshContacts>()
                .AcceptAsync("lab", "pve2", await other.FingerprintAsync(), "admin", Stop)
        );
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.Programs, "copies")).FullName;
        // A hole takes no room, and long enough to be read.
        using (var made = File.Create($"{folder}/one"))
        {
            made.SetLength(Long);
        }

        using var cancelled = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        var hosts = rig.Server.Services.GetRequiredService<SshHosts>();
        var copying = rig
            .Server.Services.GetRequiredService<FileTransfers>()
            .CopyAsync(
                hosts.Get("lab", "pve1"),
                $"{folder}/one",
                hosts.Get("lab", "pve2"),
                $"{folder}/two",
                _ => { },
                cancelled.Token
            );
        while (
            !copying.IsCompleted
            && !Directory.EnumerateFiles(folder, ".*.part").Any(part => new FileInfo(part).Length > 0)
        )
        {
            await Task.Delay(Look, TimeProvider.System, Stop);
        }

        if (cut)
        {
            await other.RestartAsync();
        }
        else
        {
            await cancelled.CancelAsync();
        }

        while (await Task.WhenAny(copying, Task.Delay(Look, TimeProvider.System, Stop)) != copying)
        {
            rig.Server.Time.Advance(Look);
        }

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => copying);
        Assert.True(
            cut ? failure is SshFailedException { Trouble: SshTrouble.Lost } : failure is OperationCanceledException,
            failure.ToString()
        );
        Assert.Equal(["one"], Directory.GetFileSystemEntries(folder).Select(Path.GetFileName));
    }

    [Fact]
    public async Task Nothing_is_written_where_other_accounts_could_lead_it_elsewhere()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (transfers, host) = (
            rig.Server.Services.GetRequiredService<FileTransfers>(),
            rig.Server.Services.GetRequiredService<SshHosts>().Get("lab", "pve1")
        );
        var open = Directory.CreateDirectory(Path.Combine(rig.Host.Programs, "open")).FullName;
        var below = Directory.CreateDirectory($"{open}/below").FullName;
        File.SetUnixFileMode(open, (UnixFileMode)0b111_111_111);

        foreach (var folder in new[] { open, below })
        {
            var refused = await Assert.ThrowsAsync<PathRefusedException>(() =>
                transfers.WriteAsync(host, $"{folder}/file", "text", Stop)
            );
            Assert.Contains($"does not write below {open}", refused.Message, StringComparison.Ordinal);
        }

        // As in /tmp, where nobody replaces what is another's.
        File.SetUnixFileMode(open, (UnixFileMode)0b001_111_111_111);
        Assert.Equal($"{below}/file", (await transfers.WriteAsync(host, $"{below}/file", "text", Stop)).Path);
    }

    [Fact]
    public async Task What_other_names_lead_to_as_well_is_not_replaced()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (transfers, host) = (
            rig.Server.Services.GetRequiredService<FileTransfers>(),
            rig.Server.Services.GetRequiredService<SshHosts>().Get("lab", "pve1")
        );
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.Programs, "linked")).FullName;
        await File.WriteAllTextAsync($"{folder}/one", "as it is", Stop);
        await Sshd.RunAsync("ln", $"{folder}/one", $"{folder}/two");
        File.CreateSymbolicLink($"{folder}/soft", "one");

        foreach (var (name, why) in new[] { ("two", "hard links"), ("soft", "symbolic link") })
        {
            Assert.Contains(
                why,
                (
                    await Assert.ThrowsAsync<WrongStateException>(() =>
                        transfers.WriteAsync(host, $"{folder}/{name}", "other", Stop)
                    )
                ).Message,
                StringComparison.Ordinal
            );
        }

        Assert.Equal("as it is", await File.ReadAllTextAsync($"{folder}/one", Stop));
    }

    [Fact]
    public async Task E05_no_other_name_of_a_file_with_secrets_is_read()
    {
        using var folder = new TestFolder();
        foreach (var name in new[] { "secret", "mounted", "plain" })
        {
            await File.WriteAllTextAsync(folder.File(name), name, Stop);
        }

        await Sshd.RunAsync("ln", folder.File("secret"), folder.File("hard"));
        // Where the machine has its secrets lies one of ours, for whoever looks alone.
        string[] apart =
        [
            "--mount",
            .. Environment.IsPrivilegedProcess ? Array.Empty<string>() : ["--user", "--map-root-user"],
            "sh",
            "-c",
            "mount --bind $0/secret /etc/shadow; mount --bind $0/secret $0/mounted; \"$@\" 2> /dev/null || :",
            folder.Path,
        ];
        async Task<CommandResult> LookAsync(string[] look) =>
            new(0, false, await Sshd.RunAsync("unshare", [.. apart, .. look]), "", 0);

        foreach (var name in new[] { "hard", "mounted" })
        {
            Assert.Contains(
                "another name",
                (
                    await Assert.ThrowsAsync<PathRefusedException>(() =>
                        RealFiles.FindAsync(PathPolicy.Usual, [folder.File(name)], LookAsync)
                    )
                ).Message,
                StringComparison.Ordinal
            );
        }

        Assert.Equal(
            folder.File("plain"),
            Assert.Single(await RealFiles.FindAsync(PathPolicy.Usual, [folder.File("plain")], LookAsync)).Path
        );
    }

    [Fact]
    public async Task A_folder_is_no_name_for_what_arrives()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var host = rig.Server.Services.GetRequiredService<SshHosts>().Get("lab", "pve1");
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.Programs, "iso")).FullName;

        var refused = await Assert.ThrowsAsync<WrongStateException>(() =>
            rig.Server.Services.GetRequiredService<FileTransfers>().FreePlaceAsync(host, folder, Stop)
        );

        Assert.Contains("name the file in it", refused.Message, StringComparison.Ordinal);
    }
}
