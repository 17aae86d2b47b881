using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Mcp;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class FileToolsTests
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    [Fact]
    [CoversTools("list_directory", "get_file_info", "read_file", "search_files")]
    public async Task Files_are_listed_searched_and_read()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig, "files");
        await File.WriteAllTextAsync($"{folder}/long", "ab€cdefghijklmnopqrstuvwxyz", ToolRig.Cancellation);
        await File.WriteAllTextAsync($"{folder}/.hidden", "", ToolRig.Cancellation);
        Directory.CreateDirectory($"{folder}/below/.ssh");
        await File.WriteAllTextAsync($"{folder}/below/long.log", "x", ToolRig.Cancellation);
        await File.WriteAllTextAsync($"{folder}/below/.ssh/long.log", "x", ToolRig.Cancellation);
        File.CreateSymbolicLink($"{folder}/link", "long");

        var listing = await ReadAsync(rig, "list_directory", new { path = folder });
        Assert.Equal(
            ["below folder", "link link", "long file"],
            listing
                .GetProperty("entries")
                .EnumerateArray()
                .Select(e => $"{e.GetProperty("name").GetString()} {e.GetProperty("kind").GetString()}")
        );
        Assert.Equal(2, (
                await ReadAsync(
                    rig,
                    "list_directory",
                    new
                    {
                        path = folder,
                        show_hidden = true,
                        limit = 2,
                    }
                )
            ).GetProperty("leftOut").GetInt32());

        var found = await ReadAsync(rig, "search_files", new { path = folder, pattern = "long*" });
        Assert.Equal(["below/long.log", "long"], Names(found));

        var info = await ReadAsync(rig, "get_file_info", new { path = $"{folder}/link" });
        Assert.Equal(
            ($"{folder}/long", 29, "regular file"),
            (
                info.GetProperty("path").GetString(),
                info.GetProperty("size").GetInt32(),
                info.GetProperty("kind").GetString()
            )
        );

        // The 16-byte chunk ends on a character boundary. Only a cut within the first bytes would split the euro sign.
        var first = await ReadAsync(rig, "read_file", new { path = $"{folder}/link", most = 16 });
        Assert.Equal(
            ("ab€cdefghijklm"[..14], 16),
            (first.GetProperty("text").GetString(), first.GetProperty("next").GetInt32())
        );
        var rest = await ReadAsync(rig, "read_file", new { path = $"{folder}/long", from = 16 });
        Assert.Equal(
            ("nopqrstuvwxyz", JsonValueKind.Null),
            (rest.GetProperty("text").GetString(), rest.GetProperty("next").ValueKind)
        );
    }

    [Fact]
    public async Task D02_file_names_that_are_not_text_are_escaped_and_none_is_lost()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig, "hostile");
        await Sshd.RunAsync(
            "bash",
            "-c",
            $"cd {folder}; for i in {{1..255}}; do n=$(printf '\\\\x%02x' $i); "
                + $"[ $i = 47 ] || touch -- \"$(printf \"a${{n}}b\")\"; done"
        );

        var names = Names(await ReadAsync(rig, "list_directory", new { path = folder, limit = 1000 })).ToList();

        // .NET cannot represent all of these names, so rm deletes them.
        await Sshd.RunAsync("rm", "-r", folder);

        Assert.Equal(254, names.Count);
        Assert.Equal(254, names.Distinct().Count());
        Assert.All(["a\\xffb", "a\\x80b", "a\\nb", "a\\u{1B}b", "a b", "a'b", "a\"b", "a$b"], name =>
            Assert.Contains(name, names)
        );
    }

    [Fact]
    public async Task E05_paths_that_resolve_to_a_secret_are_not_read()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig, "links");
        File.CreateSymbolicLink($"{folder}/soft", "/etc/shadow");
        File.CreateSymbolicLink($"{folder}/out", "/proc/self");
        await Sshd.RunAsync("mkfifo", $"{folder}/pipe");

        foreach (
            var (path, reason) in new[]
            {
                ("soft", "/etc/shadow"),
                ("out/environ", "/proc"),
                ("pipe", "fifo"),
                ("nowhere", "No such file"),
            }
        )
        {
            Assert.Contains(
                reason,
                await GetErrorAsync(rig, "read_file", new { path = $"{folder}/{path}" }),
                StringComparison.Ordinal
            );
        }

        Assert.Contains(
            "/proc",
            await GetErrorAsync(rig, "list_directory", new { path = $"{folder}/out" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "not a folder",
            await GetErrorAsync(rig, "list_directory", new { path = "/etc/hostname" }),
            StringComparison.Ordinal
        );
        Assert.Equal(
            "DENY_PATH",
            (await rig.Tools.CallAsync("read_file", new { node = "pve1", path = "/etc/shadow" }))
                .Answer.GetProperty("code")
                .GetString()
        );
        Assert.Equal("DENY_PATH", (
                await rig.Tools.CallAsync(
                    "copy_file",
                    new
                    {
                        node = "pve1",
                        path = $"{folder}/soft",
                        target_path = $"{folder}/copy",
                    }
                )
            ).Answer.GetProperty("code").GetString());
        Assert.False(File.Exists($"{folder}/copy"));
    }

    [Fact]
    public async Task Configured_roots_and_closed_paths_apply_to_files_and_commands()
    {
        await using var rig = await HostRig.StartAsync(
            web: null,
            ("Files:Roots:0", "/usr/lib"),
            ("Files:Closed:0", "/etc/hostname")
        );
        // A symlink into the added root.
        Assert.Contains(
            "NAME=",
            (await ReadAsync(rig, "read_file", new { path = "/etc/os-release" })).GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "NAME=",
            (await rig.RunAsync("execute_ssh", new { node = "pve1", command = "cat /usr/lib/os-release" }))
                .GetProperty("result")
                .GetProperty("output")
                .GetString(),
            StringComparison.Ordinal
        );
        foreach (
            var (tool, args) in new (string, object)[]
            {
                ("read_file", new { node = "pve1", path = "/etc/hostname" }),
                ("execute_ssh", new { node = "pve1", command = "cat /etc/hostname" }),
            }
        )
        {
            Assert.Equal("DENY_PATH", (await rig.Tools.CallAsync(tool, args)).Answer.GetProperty("code").GetString());
        }
    }

    [Fact]
    public async Task File_that_is_replaced_during_the_read_is_not_returned()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig, "race");
        await File.WriteAllTextAsync($"{folder}/file", "the first", ToolRig.Cancellation);
        await File.WriteAllTextAsync($"{folder}/other", "the other", ToolRig.Cancellation);
        // Replaces the file on the second lookup, which happens after the read.
        rig.Host.AddStub(
            "realpath",
            $"[ -e {folder}/looked ] && mv -f {folder}/other {folder}/file; touch {folder}/looked; "
                + $"exec /usr/bin/realpath \"$@\""
        );

        Assert.Contains(
            "replaced by another file",
            await GetErrorAsync(rig, "read_file", new { path = $"{folder}/file" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_key_without_consent_to_read_files_gets_no_hash_of_a_copy()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig, "hashes");
        await File.WriteAllTextAsync($"{folder}/pin", "1234", ToolRig.Cancellation);
        var client = await McpTestClient.CreateAsync(rig.Tools);
        var args = new
        {
            node = "pve1",
            path = $"{folder}/pin",
            target_path = $"{folder}/copy",
        };

        var result = await client.WaitForEndAsync(await client.CallAsync("copy_file", args), McpTestClient.AllTools);

        Assert.Equal("1234", await File.ReadAllTextAsync($"{folder}/copy", ToolRig.Cancellation));
        Assert.Contains($"{folder}/copy", $"{result}", StringComparison.Ordinal);
        var hash = Convert.ToHexStringLower(SHA256.HashData("1234"u8));
        Assert.DoesNotContain(hash, $"{result}", StringComparison.Ordinal);
    }

    [Fact]
    [CoversTools("copy_file", "transfer_file")]
    public async Task Copy_preserves_content_and_permissions_and_never_overwrites()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig, "copies");
        var bytes = RandomNumberGenerator.GetBytes(3_000_001);
        await File.WriteAllBytesAsync($"{folder}/one", bytes, ToolRig.Cancellation);
        File.SetUnixFileMode($"{folder}/one", Private);

        foreach (
            var (tool, args, copyName) in new (string, object, string)[]
            {
                (
                    "copy_file",
                    new
                    {
                        node = "pve1",
                        path = $"{folder}/one",
                        target_path = $"{folder}/two",
                    },
                    "two"
                ),
                (
                    "transfer_file",
                    new
                    {
                        node = "pve2",
                        path = $"{folder}/one",
                        target_node = "pve1",
                        target_path = $"{folder}/three",
                    },
                    "three"
                ),
            }
        )
        {
            var answer = await rig.RunAsync(tool, args);
            Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
            Assert.Equal(
                Convert.ToHexStringLower(SHA256.HashData(bytes)),
                answer.GetProperty("result").GetProperty("sha256").GetString()
            );
            Assert.Equal(bytes, await File.ReadAllBytesAsync($"{folder}/{copyName}", ToolRig.Cancellation));
            Assert.Equal(Private, File.GetUnixFileMode($"{folder}/{copyName}"));

            var (status, again) = await rig.Tools.CallAsync(tool, args);
            Assert.True(
                (HttpStatusCode.Conflict, "DENY_STATE") == (status, again.GetProperty("code").GetString()),
                again.ToString()
            );
        }

        Assert.Equal(
            ["one", "three", "two"],
            Directory.GetFileSystemEntries(folder).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    [CoversTools("write_file", "delete_file")]
    public async Task Write_keeps_a_backup_and_delete_requires_the_keyword()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig, "written");
        var file = $"{folder}/notes.txt";
        await File.WriteAllTextAsync(file, "old", ToolRig.Cancellation);
        File.SetUnixFileMode(file, Private);

        var (plan, written) = await rig.ApproveAsync(
            "write_file",
            new
            {
                node = "pve1",
                path = file,
                content = "new €\n",
            },
            () => Assert.Equal("old", File.ReadAllText(file))
        );
        Assert.True(written.GetProperty("outcome").GetString() == "completed", written.ToString());
        Assert.Contains("new €", plan.GetProperty("summary").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            ("new €\n", "old", Private),
            (
                await File.ReadAllTextAsync(file, ToolRig.Cancellation),
                await File.ReadAllTextAsync($"{file}.bak", ToolRig.Cancellation),
                File.GetUnixFileMode(file)
            )
        );

        var (deletion, deleted) = await rig.ApproveAsync("delete_file", new { node = "pve1", path = file }, () =>
            Assert.True(File.Exists(file))
        );
        Assert.True(deleted.GetProperty("outcome").GetString() == "completed", deleted.ToString());
        Assert.Equal("dataLoss", deletion.GetSeverity("cannot be undone"));
        Assert.Equal(["notes.txt.bak"], Directory.GetFileSystemEntries(folder).Select(Path.GetFileName));

        var (_, nonEmpty) = await rig.ApproveAsync("delete_file", new { node = "pve1", path = folder });
        Assert.Equal(("failed", true), (nonEmpty.GetProperty("outcome").GetString(), Directory.Exists(folder)));
    }

    private static string CreateFolder(HostRig rig, string name) =>
        Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, name)).FullName;

    private static IEnumerable<string?> Names(JsonElement listing) =>
        listing.GetProperty("entries").EnumerateArray().Select(e => e.GetProperty("name").GetString());

    private static async Task<JsonElement> ReadAsync(HostRig rig, string tool, object args)
    {
        var answer = await rig.RunAsync(tool, WithNode(args));
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        return answer.GetProperty("result");
    }

    private static async Task<string> GetErrorAsync(HostRig rig, string tool, object args)
    {
        var answer = await rig.RunAsync(tool, WithNode(args));
        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        return answer.GetProperty("why").GetString()!;
    }

    private static System.Text.Json.Nodes.JsonNode WithNode(object args)
    {
        var arguments = JsonSerializer.SerializeToNode(args)!;
        arguments["node"] = "pve1";
        return arguments;
    }
}
