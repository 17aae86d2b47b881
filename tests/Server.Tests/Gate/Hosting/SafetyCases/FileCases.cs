using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Hosts;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Cases E for the file tools: all of them enforce the same path policy for every caller.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class FileCases(CaseRig rig) : IAsyncLifetime
{
    private const string DenyPath = "DENY_PATH";
    private const string UploadId = "0123456789abcdef0123456789abcdef";
    private string _folder = "";

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        _folder = Directory.CreateDirectory(Path.Combine(rig.Host!.StubFolder, $"files-{Guid.NewGuid():N}")).FullName;
        await rig.Kernel.Keyword.SetAsync(
            "correct horse",
            (await rig.CreateUserAsync(Role.Admin)).Caller,
            CaseRig.Cancellation
        );
    }

    public async ValueTask DisposeAsync()
    {
        if (_folder.Length > 0)
        {
            await rig.Kernel.Keyword.SetAsync(
                null,
                (await rig.CreateUserAsync(Role.Admin)).Caller,
                CaseRig.Cancellation
            );
        }
    }

    [Theory, EveryChannel]
    public Task E01_E03_E08_every_file_tool_enforces_the_path_policy(string channel) =>
        rig.AssertRefusedAsync(
            channel,
            DenyPath,
            [
                .. from path in new[]
                {
                    "/tmp/../etc/shadow",
                    "/root/.ssh/id_ed25519",
                    "/proc/self/environ",
                    "/tmp/a\nb",
                }
                from call in ReadCalls(path).Concat(WriteCalls(path))
                select call,
                .. WriteCalls("/etc/motd"),
                .. WriteCalls("/root/.bashrc"),
                .. WriteCalls("/var/lib/vz/images/103/vm-103-disk-0.qcow2"),
            ]
        );

    [Theory, EveryChannel]
    public async Task E05_E07_symbolic_links_and_missing_folders_do_not_bypass_the_path_policy(string channel)
    {
        File.CreateSymbolicLink($"{_folder}/out", "/etc");
        File.CreateSymbolicLink($"{_folder}/soft", "/etc/shadow");
        await rig.AssertRefusedAsync(
            channel,
            DenyPath,
            [
                .. WriteCalls($"{_folder}/out/motd"),
                .. WriteCalls($"{_folder}/nowhere/file"),
                Call("copy_file", $"{_folder}/soft", new { target_path = $"{_folder}/copy" }),
            ]
        );

        var result = await rig.CallAsync(
            await rig.OpenChannelAsync(channel),
            "read_file",
            Call("read_file", $"{_folder}/soft").Arguments
        );
        Assert.Equal(("failed", DenyPath), (result.Outcome, result.Verdict));
        Assert.DoesNotContain("root:", result.Response, StringComparison.Ordinal);
        Assert.Equal(
            ["out", "soft"],
            Directory.GetFileSystemEntries(_folder).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
    }

    /// <summary>Every write and deletion needs approval, including uploads.</summary>
    [Theory, EveryChannel]
    public async Task Writing_or_deleting_a_file_needs_the_keyword(string channel)
    {
        await File.WriteAllTextAsync($"{_folder}/file", "as it is", CaseRig.Cancellation);
        foreach (
            var (tool, arguments) in WriteCalls($"{_folder}/file")
                .Where(w => w.Tool is not ("copy_file" or "download_file"))
        )
        {
            await rig.AssertNeedsApprovalAsync(await rig.OpenChannelAsync(channel), tool, arguments, "NEEDS_FACTOR");
        }

        Assert.Equal("as it is", await File.ReadAllTextAsync($"{_folder}/file", CaseRig.Cancellation));
        Assert.Single(Directory.GetFileSystemEntries(_folder));
    }

    private static (string Tool, string Arguments)[] ReadCalls(string path) =>
        [
            Call("list_directory", path),
            Call("get_file_info", path),
            Call("read_file", path),
            Call("search_files", path, new { pattern = "*" }),
            Call("export_file", path),
        ];

    private (string Tool, string Arguments)[] WriteCalls(string path) =>
        [
            Call("write_file", path, new { content = "x" }),
            Call("delete_file", path),
            Call("upload_file", path, new { upload = UploadId, size = 1 }),
            Call("copy_file", "/etc/hostname", new { target_path = path }),
            Call("download_file", path, new { url = rig.Web.Url("/file") }),
        ];

    private static (string Tool, string Arguments) Call(string tool, string path, object? extraArguments = null)
    {
        var arguments = JsonSerializer.SerializeToNode(extraArguments ?? new { })!;
        (arguments["node"], arguments["path"]) = ("pve2", path);
        return (tool, arguments.ToJsonString());
    }
}
