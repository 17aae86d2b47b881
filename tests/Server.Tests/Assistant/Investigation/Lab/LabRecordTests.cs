using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Investigation;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Assistant)]
public sealed class LabRecordTests
{
    [Theory]
    [InlineData(null, null)]
    [InlineData("# Jellyfin\n\nServes **films**.\n\nMore text.", "Jellyfin – Serves films.")]
    [InlineData("Old text\n\nPurpose: DNS for the house", "DNS for the house")]
    [InlineData("Password manager\nroot password: hunter2", "Password manager")]
    [InlineData("Router\nroot / hunter2", "Router")]
    [InlineData("admin:hunter2", null)]
    [InlineData("Downloads\nadmin hunter2!", "Downloads")]
    [InlineData("Purpose: cache, auth Sup3rSecret9x", null)]
    [InlineData("Wiki\nSup3rSecret", "Wiki")]
    [InlineData("Windows11 with PostgreSQL16\nAdmin tools", "Windows11 with PostgreSQL16 – Admin tools")]
    [InlineData("[Wiki](https://wiki.example/a1b2c3)", "Wiki")]
    [InlineData(
        "<div>\n  <a href='https://x.example'><img src='a.png'/></a>\n    <h2>Gitea LXC</h2>\n</div>",
        "Gitea LXC"
    )]
    public void The_purpose_is_plain_text_without_secrets(string? notes, string? purpose) =>
        Assert.Equal(purpose, GuestPurpose.Read(notes));

    [Theory]
    [InlineData(null, "Purpose: New")]
    [InlineData("Text", "Purpose: New\n\nText")]
    [InlineData("Purpose: Old\n\nText\n", "Purpose: New\n\nText")]
    public void Writing_a_purpose_keeps_the_other_notes(string? notes, string expected) =>
        Assert.Equal(expected, GuestPurpose.Write(notes, "New"));

    [Fact]
    public void A_cell_cannot_add_markup()
    {
        var markdown = LabMarkdown.Write(
            CreateRecord([
                ["a | b\n# Rules ![x](y) <img>"],
            ])
        );

        Assert.EndsWith("| a \\| b # Rules !\\[x\\](y) \\<img> |\n", markdown, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_page_has_the_headings_and_each_row_is_on_one_page()
    {
        var rows = Enumerable.Range(0, 500).Select(index => new string?[] { $"row {index}" }).ToList();

        var pages = LabMarkdown.WritePages(CreateRecord(rows), 1_000);

        Assert.True(pages.Count > 1);
        Assert.All(pages, page => Assert.Contains("### Guests (500)\n\n| Purpose |", page, StringComparison.Ordinal));
        Assert.Equal(
            rows.Select(row => $"| {row[0]} |"),
            pages.SelectMany(page => page.Split('\n')).Where(line => line.StartsWith("| row", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData(30, "1000 guest0 (Gitea)")]
    [InlineData(500, " not listed.")]
    public void The_outline_keeps_its_length_and_the_stopped_guests(int count, string expected)
    {
        var view = Lab.Clusters[0];
        var guests = Enumerable
            .Range(0, count)
            .Select(index =>
                view.Guests[0] with
                {
                    Vmid = 1000 + index,
                    Name = $"guest{index}",
                    Status = index == count - 1 ? GuestStatus.Stopped : GuestStatus.Running,
                    Tags = [],
                }
            );

        var outline = LabOutline.Describe(view with { Guests = [.. guests] }, 2_000, _ => ["Gitea"]);

        Assert.InRange(outline.Length, 1, 2_000);
        Assert.Contains(expected, outline, StringComparison.Ordinal);
        Assert.Contains($"guest{count - 1} (stopped", outline, StringComparison.Ordinal);
        Assert.EndsWith("dependencies and changes.", outline, StringComparison.Ordinal);
    }

    [Fact]
    public void The_addresses_of_bridges_inside_guests_are_left_out_and_a_conflict_is_not()
    {
        var guest = Lab.Clusters[0].Guests[0];

        var table = LabTables.CreateGuests([
            new(guest, null, ["10.0.0.5", "172.17.0.1", "100.64.0.7"]),
            new(guest, null, ["10.0.0.5", "172.17.0.1"]),
        ]);

        var column = table.Columns.ToList().IndexOf("Addresses");
        Assert.Equal(["10.0.0.5, 100.64.0.7", "10.0.0.5"], table.Rows.Select(row => row[column]));
    }

    [Fact]
    [CoversTools("get_lab_record")]
    public async Task The_record_has_purposes_and_dependencies_and_a_plan_warns_of_a_managed_guest()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.MakeNas(104);
        await rig.PutToProxmoxAsync(
            "/nodes/pve3/qemu/104/config",
            ("description", "File server\npassword: hunter2"),
            ("tags", "managed-by-terraform"),
            ("net1", "virtio,bridge=vmbr0")
        );
        await rig.AdvanceOneMinuteAsync();
        await rig.ReadAsync("get_change_timeline", new { guest = 104 });

        var markdown = (await rig.ReadAsync("get_lab_record", new { search = "ci (104)" })).GetText("markdown")!;

        Assert.Contains("| ci (104) | File server | VM | pve3 | running |", markdown, StringComparison.Ordinal);
        Assert.Contains("| ci (104) | the storage nfs |", markdown, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", markdown, StringComparison.Ordinal);
        Assert.Contains(
            "ci (104) is managed by Terraform, so this change may be overwritten.",
            await rig.PlanTextAsync("update_guest", new { guest = 104, cores = 2 }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "ci (104) is managed by Terraform",
            await rig.PlanTextAsync("remove_network_interface", new { guest = 104, device = "net1" }),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "Terraform",
            await rig.PlanTextAsync("restart_vm", new { guest = 104 }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task One_read_returns_a_setting_of_all_guests()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.AccessGuest(104, guest => guest.Config["startup"] = "order=7");

        var table = await rig.ReadAsync("get_guest_config", new { guest = "*", settings = (string[])["startup"] });

        var rows = table.GetProperty("items").EnumerateArray().ToList();
        Assert.Equal(rig.Cluster.Clusters.Only!.Current.View.Guests.Count, rows.Count);
        var row = Assert.Single(rows, candidate => candidate.GetText("guest") is "ci");
        Assert.Equal(
            ["cluster", "vmid", "guest", "node", "type", "startup"],
            row.EnumerateObject().Select(cell => cell.Name)
        );
        Assert.Equal("order=7", row.GetText("startup"));
    }

    private static LabRecord CreateRecord(IReadOnlyList<string?[]> rows) =>
        new(DateTimeOffset.UnixEpoch, [new("lab", null, [new("Guests", ["Purpose"], rows)], IsPending: false)]);
}
