using System.Text.Json;
using System.Text.RegularExpressions;
using CsCheck;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.ProxmoxSettings;

/// <summary>No spelling of a path, a parameter or a <c>delete</c> value gets past the tables.</summary>
public sealed class SettingCallTests
{
    private static readonly string[] Noise =
    [
        "",
        "/",
        "//",
        "/.",
        "/..",
        "/../",
        "%2F",
        "%2e%2e",
        "%00",
        "\0",
        "\n",
        " ",
        "?",
        "?delete=unused0",
        "#",
        ";",
        "&",
        "\\",
        "*",
        "0",
        "+",
        ",",
        "=",
        "∕",
        "１",
        "{node}",
        "[n]",
    ];

    private static readonly string[] Dangerous =
    [
        "unused0",
        "scsi0",
        "rootfs",
        "mp0",
        "net0",
        "args",
        "hookscript",
        "lock",
        "skiplock",
        "force",
        "tags",
        "memory",
        "template",
        "revert",
        "lxc.mount.entry",
        "cicustom",
        "hostpci0",
        "digest",
        "encryption-key",
        "base",
        "rename",
    ];

    private static readonly Gen<SettingObject> Rows = Gen.OneOf(SettingTable.Objects.ToArray());

    [Fact]
    public void A_path_that_is_accepted_is_the_path_of_a_listed_template() =>
        Gen.Select(Rows, Gen.Int[0, 100], Gen.OneOf(Noise), Gen.OneOf(Noise), Gen.OneOf("POST", "PUT", "DELETE"))
            .Sample(
                (row, index, first, second, method) =>
                {
                    var path = CreatePath(row);
                    path = path.Insert(index % (path.Length + 1), first) + second;
                    if (TryParse(method, path, """{"comment":"a"}""") is not { } call)
                    {
                        call = TryParse(method, path, null);
                    }

                    if (call is not null)
                    {
                        Assert.Equal(NormalizeEntry(path, call), call.Path.ToString());
                        Assert.Same(call.Object.GetTemplate(method, isUndo: false), call.Path.Template);
                        Assert.DoesNotMatch(@"//|/\.|/$|[^A-Za-z0-9_.:@!+=*/\-]", path);
                        Assert.Equal(call.Path["vmid"], call.Path["vmid"] is null ? null : $"{call.Vmids.Single()}");
                    }
                },
                iter: 5000
            );

    [Fact]
    public void No_spelling_sets_or_deletes_an_unlisted_parameter() =>
        Gen.Select(
                Rows,
                Gen.OneOf(Dangerous),
                Gen.OneOf(Noise),
                Gen.OneOf(",", ";", " ", "\0", "\n", "\t"),
                Gen.Int[0, 3]
            )
            .Sample(
                (row, name, noise, separator, form) =>
                {
                    var listed = row.ListParameters("PUT", isUndo: false).FirstOrDefault()?.Name ?? "comment";
                    var parameters = form switch
                    {
                        0 => new Dictionary<string, object> { [name + noise] = "1" },
                        1 => new() { ["delete"] = noise + name },
                        2 => new() { ["delete"] = listed + separator + name },
                        _ => new() { ["delete"] = (string[])[listed, name + noise] },
                    };

                    Assert.Null(TryParse("PUT", CreatePath(row), JsonSerializer.Serialize(parameters)));
                    Assert.Null(TryParse("DELETE", CreatePath(row), JsonSerializer.Serialize(parameters)));
                },
                iter: 3000
            );

    [Theory]
    [InlineData("100,0101")]
    [InlineData("+101")]
    [InlineData("100\u0000101")]
    [InlineData("100\t101")]
    [InlineData("1e2")]
    public void A_member_of_a_pool_has_one_spelling(string guests) =>
        Assert.Null(TryParse("PUT", "/pools/prod", JsonSerializer.Serialize(new { vms = guests })));

    [Fact]
    public void Only_an_undo_creates_a_job()
    {
        const string Job = """{"id":"nightly","schedule":"daily"}""";

        Assert.Null(TryParse("POST", "/cluster/backup", Job));
        Assert.Equal("nightly", SettingCall.Parse("POST", "/cluster/backup", Job, CallOrigin.Undo).Id);
        Assert.Throws<WrongStateException>(() =>
            SettingCall.Parse("POST", "/cluster/backup", """{"id":"nightly","script":"/a"}""", CallOrigin.Undo)
        );
    }

    [Fact]
    public void Every_tool_that_a_refusal_names_exists()
    {
        var advice = EmbeddedText.Read(typeof(SettingTable), "refused-writes.tsv");
        var reasons = advice.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('\t')[2]);
        var named = reasons
            .SelectMany(reason => Regex.Matches(reason, "[a-z]+(?:_[a-z]+)+"))
            .Select(match => match.Value);

        Assert.Empty(named.Except(ProductCatalogue.Instance.Tools.Select(tool => tool.Name)));
    }

    /// <summary>The entry of an IP set is the end of its path, and gets the spelling that Proxmox stores.</summary>
    private static string NormalizeEntry(string path, SettingCall call)
    {
        if (call.Path["cidr"] is not { } entry)
        {
            return path;
        }

        var start = call.Path.ToString().Length - entry.Length;
        return path[..start] + call.Object.FindParameter("cidr")!.Normalize([path[start..]])[0];
    }

    private static string CreatePath(SettingObject row) =>
        row
            .Item.Fill(name =>
                name switch
                {
                    "vmid" => "101",
                    "pos" => "1",
                    "cidr" => "10.0.0.0/8",
                    _ => "abc",
                }
            )
            .ToString();

    private static SettingCall? TryParse(string method, string path, string? parameters)
    {
        try
        {
            return SettingCall.Parse(method, path, parameters, CallOrigin.Caller);
        }
        catch (WrongStateException)
        {
            return null;
        }
    }
}
