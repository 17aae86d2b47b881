using Jarvis.Integrations.Hosts;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class FileTransferTests
{
    private const long LargeFileBytes = 4L << 30;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_cancelled_or_interrupted_copy_leaves_no_partial_file(bool disconnect)
    {
        await using var other = await Sshd.StartAsync();
        await using var rig = await SshRig.StartAcceptedAsync(other.Settings("pve2", 1));
        Assert.True(
            await rig
                .Server.Services.GetRequiredService<SshHostService>()
                .AcceptAsync("lab", "pve2", await other.FingerprintAsync(), "admin", Stop)
        );
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "copies")).FullName;
        // A sparse file takes no disk space but takes long enough to read.
        using (var file = File.Create($"{folder}/one"))
        {
            file.SetLength(LargeFileBytes);
        }

        using var cancelled = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        var hosts = rig.Server.Services.GetRequiredService<SshHostResolver>();
        var transfers = rig.Server.Services.GetRequiredService<FileTransferService>();
        var copy = await transfers.ValidateCopyAsync(
            hosts.Get("lab", "pve1"),
            $"{folder}/one",
            hosts.Get("lab", "pve2"),
            $"{folder}/two",
            Stop
        );
        var copying = transfers.CopyAsync(copy, _ => { }, cancelled.Token);
        await Polling.UntilAsync("the first bytes", () =>
            copying.IsCompleted
            || Directory.EnumerateFiles(folder, ".*.part").Any(part => new FileInfo(part).Length > 0)
        );

        if (disconnect)
        {
            await other.RestartAsync();
        }
        else
        {
            await cancelled.CancelAsync();
        }

        while (await Task.WhenAny(copying, Task.Delay(PollInterval, TimeProvider.System, Stop)) != copying)
        {
            rig.Server.Time.Advance(PollInterval);
        }

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => copying);
        Assert.True(
            disconnect
                ? failure is SshFailedException { Kind: SshErrorKind.Lost }
                : failure is OperationCanceledException,
            failure.ToString()
        );
        Assert.Equal(["one"], Directory.GetFileSystemEntries(folder).Select(Path.GetFileName));
    }

    [Fact]
    public async Task Nothing_is_written_below_a_folder_that_other_accounts_can_modify()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (transfers, host) = (
            rig.Server.Services.GetRequiredService<FileTransferService>(),
            rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1")
        );
        var worldWritable = Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "open")).FullName;
        var below = Directory.CreateDirectory($"{worldWritable}/below").FullName;
        File.SetUnixFileMode(worldWritable, (UnixFileMode)0b111_111_111);

        foreach (var folder in new[] { worldWritable, below })
        {
            var error = await Assert.ThrowsAsync<PathRefusedException>(() =>
                transfers.WriteTextAsync(host, $"{folder}/file", "text", Stop)
            );
            Assert.Contains($"will not write below {worldWritable}", error.Message, StringComparison.Ordinal);
        }

        // With the sticky bit, as on /tmp, users cannot replace each other's files.
        File.SetUnixFileMode(worldWritable, (UnixFileMode)0b001_111_111_111);
        Assert.Equal($"{below}/file", (await transfers.WriteTextAsync(host, $"{below}/file", "text", Stop)).Path);
    }

    [Fact]
    public async Task A_destination_that_the_account_cannot_write_is_refused_before_the_write()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (transfers, host) = (
            rig.Server.Services.GetRequiredService<FileTransferService>(),
            rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1")
        );
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "closed")).FullName;
        var path = $"{folder}/file";
        await transfers.WriteTextAsync(host, path, "text", Stop);
        var destination = await transfers.ResolveDestinationAsync(host, path, allowExisting: true, Stop);

        var foreign = Assert.Throws<WrongStateException>(() =>
            FileTransferService.EnsureReplaceable(host with { User = "someone-else" }, destination)
        );
        Assert.Contains($"it belongs to {host.User}", foreign.Message, StringComparison.Ordinal);

        // Root can write in any folder, so a stub gives the answer that another account would get.
        rig.Host.AddStub("test", $"[ \"$*\" != '-w {folder}' ]");
        var closed = await Assert.ThrowsAsync<PathRefusedException>(() =>
            transfers.ResolveDestinationAsync(host, path, allowExisting: true, Stop)
        );
        Assert.StartsWith($"{host.User} cannot write in {folder} on pve1", closed.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "/opt/app/.env",
        "a path named .env* often contains secrets, so Jarvis blocks it without checking whether it exists"
    )]
    [InlineData("/etc/pve/priv/absent", "a path at or under /etc/pve/priv often contains secrets")]
    public void A_blocked_path_is_refused_by_its_rule_whether_or_not_it_exists(string path, string reason) =>
        Assert.Contains(
            reason,
            Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead(path)).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Hard_linked_files_and_symlinks_are_not_replaced()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (transfers, host) = (
            rig.Server.Services.GetRequiredService<FileTransferService>(),
            rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1")
        );
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "linked")).FullName;
        await File.WriteAllTextAsync($"{folder}/one", "original", Stop);
        await Sshd.RunAsync("ln", $"{folder}/one", $"{folder}/two");
        File.CreateSymbolicLink($"{folder}/soft", "one");

        foreach (var (name, expected) in new[] { ("two", "hard links"), ("soft", "symbolic link") })
        {
            Assert.Contains(
                expected,
                (
                    await Assert.ThrowsAsync<WrongStateException>(() =>
                        transfers.WriteTextAsync(host, $"{folder}/{name}", "other", Stop)
                    )
                ).Message,
                StringComparison.Ordinal
            );
        }

        Assert.Equal("original", await File.ReadAllTextAsync($"{folder}/one", Stop));
    }

    [Fact]
    public async Task E05_hard_links_and_bind_mounts_of_a_secret_file_are_not_read()
    {
        using var folder = TestFolder.CreateForNode();
        foreach (var name in new[] { "secret", "mounted", "plain" })
        {
            await File.WriteAllTextAsync(folder.File(name), name, Stop);
        }

        await Sshd.RunAsync("ln", folder.File("secret"), folder.File("hard"));
        // In a private mount namespace, a test file takes the place of /etc/shadow.
        string[] unshareArguments =
        [
            "--mount",
            .. Environment.IsPrivilegedProcess ? Array.Empty<string>() : ["--user", "--map-root-user"],
            "sh",
            "-c",
            "mount --bind $0/secret /etc/shadow; mount --bind $0/secret $0/mounted; \"$@\" 2> /dev/null || :",
            folder.Path,
        ];
        async Task<CommandResult> RunIsolatedAsync(string[] arguments) =>
            new(0, false, await Sshd.RunAsync("unshare", [.. unshareArguments, .. arguments]), "", 0);

        foreach (var name in new[] { "hard", "mounted" })
        {
            Assert.Contains(
                "another name of a file that contains secrets",
                (
                    await Assert.ThrowsAsync<PathRefusedException>(() =>
                        RemotePathResolver.ResolveAsync(PathPolicy.Usual, [folder.File(name)], RunIsolatedAsync)
                    )
                ).Message,
                StringComparison.Ordinal
            );
        }

        Assert.Equal(
            folder.File("plain"),
            Assert
                .Single(
                    await RemotePathResolver.ResolveAsync(PathPolicy.Usual, [folder.File("plain")], RunIsolatedAsync)
                )
                .Path
        );
    }

    [Fact]
    public async Task A_folder_is_rejected_as_the_destination_file()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var host = rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1");
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "iso")).FullName;

        var error = await Assert.ThrowsAsync<WrongStateException>(() =>
            rig.Server.Services.GetRequiredService<FileTransferService>().FindUnusedDestinationAsync(host, folder, Stop)
        );

        Assert.Contains("Include a file name", error.Message, StringComparison.Ordinal);
    }
}
