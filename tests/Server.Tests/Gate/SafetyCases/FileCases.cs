using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Ssh;

namespace Jarvis.Server.Tests.Gate.SafetyCases;

/// <summary>Cases E by the tools for files: each has the same bounds, whoever calls it.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class FileCases(CaseRig rig) : IAsyncLifetime
{
    private const string Refused = "DENY_PATH";
    private const string Upload = "0123456789abcdef0123456789abcdef";
    private string _folder = "";

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        _folder = Directory.CreateDirectory(Path.Combine(rig.Host!.Programs, $"files-{Guid.NewGuid():N}")).FullName;
        await rig.Kernel.Keyword.SetAsync("correct horse", (await rig.NewPersonAsync(Role.Admin)).Caller, CaseRig.Stop);
    }

    public async ValueTask DisposeAsync()
    {
        if (_folder.Length > 0)
        {
            await rig.Kernel.Keyword.SetAsync(null, (await rig.NewPersonAsync(Role.Admin)).Caller, CaseRig.Stop);
        }
    }

    [Theory, EveryChannel]
    public Task E01_E03_E08_no_tool_for_files_goes_out_of_bounds(string by) =>
        rig.RefusedAsync(
            by,
            Refused,
            [
                .. from path in new[]
                {
                    "/tmp/../etc/shadow",
                    "/root/.ssh/id_ed25519",
                    "/proc/self/environ",
                    "/tmp/a\nb",
                }
                from call in Reads(path).Concat(Writes(path))
                select call,
                .. Writes("/etc/motd"),
                .. Writes("/root/.bashrc"),
                .. Writes("/var/lib/vz/images/103/vm-103-disk-0.qcow2"),
            ]
        );

    [Theory, EveryChannel]
    public async Task E05_E07_a_link_or_a_missing_folder_leads_no_writer_out_of_bounds(string by)
    {
        File.CreateSymbolicLink($"{_folder}/out", "/etc");
        File.CreateSymbolicLink($"{_folder}/soft", "/etc/shadow");
        await rig.RefusedAsync(
            by,
            Refused,
            [
                .. Writes($"{_folder}/out/motd"),
                .. Writes($"{_folder}/nowhere/file"),
                Call("copy_file", $"{_folder}/soft", new { target_path = $"{_folder}/copy" }),
            ]
        );

        var said = await rig.CallAsync(
            await rig.SpeakAsync(by),
            "read_file",
            Call("read_file", $"{_folder}/soft").Arguments
        );
        Assert.Equal(("failed", Refused), (said.Outcome, said.Verdict));
        Assert.DoesNotContain("root:", said.Given, StringComparison.Ordinal);
        Assert.Equal(
            ["out", "soft"],
            Directory.GetFileSystemEntries(_folder).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
    }

    /// <summary>What is written or deleted is read by a person first, an upload like a text.</summary>
    [Theory, EveryChannel]
    public async Task What_writes_or_deletes_a_file_waits_for_the_keyword(string by)
    {
        await File.WriteAllTextAsync($"{_folder}/file", "as it is", CaseRig.Stop);
        foreach (
            var (tool, arguments) in Writes($"{_folder}/file")
                .Where(w => w.Tool is not ("copy_file" or "download_file"))
        )
        {
            await rig.WaitsAsync(await rig.SpeakAsync(by), tool, arguments, "NEEDS_FACTOR");
        }

        Assert.Equal("as it is", await File.ReadAllTextAsync($"{_folder}/file", CaseRig.Stop));
        Assert.Single(Directory.GetFileSystemEntries(_folder));
    }

    private static (string Tool, string Arguments)[] Reads(string path) =>
        [
            Call("list_directory", path),
            Call("get_file_info", path),
            Call("read_file", path),
            Call("search_files", path, new { pattern = "*" }),
            Call("export_file", path),
        ];

    private (string Tool, string Arguments)[] Writes(string path) =>
        [
            Call("write_file", path, new { content = "x" }),
            Call("delete_file", path),
            Call("upload_file", path, new { upload = Upload, size = 1 }),
            Call("copy_file", "/etc/hostname", new { target_path = path }),
            Call("download_file", path, new { url = rig.Web.Url("/file") }),
        ];

    private static (string Tool, string Arguments) Call(string tool, string path, object? more = null)
    {
        var arguments = JsonSerializer.SerializeToNode(more ?? new { })!;
        (arguments["node"], arguments["path"]) = ("pve2", path);
        return (tool, arguments.ToJsonString());
    }
}
