using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Maintenance.GuestChanges.GuestChangeSupport;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.GuestChanges;

/// <summary>The files of a Compose project outside the default folders.</summary>
public sealed class ProjectFileTests
{
    private const int Web = 100;
    private const string Variables = "/docker/shop/.env";

    [Fact]
    public async Task The_env_file_of_a_project_is_read_searched_and_edited_with_its_secrets_masked()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(Web, guest => guest.Apps = [.. guest.Apps.Select(app => app with { ProjectRoot = "/docker" })]);
        rig.WriteFile(Web, Variables, "VERSION=1\nDB_PASSWORD=two words\nTLS_KEY=/etc/ssl/a.key\n");
        rig.WriteFile(Web, "/docker/other/.env", "A=1\n");
        const string Shown = "VERSION=1\nDB_PASSWORD=[redacted]\nTLS_KEY=/etc/ssl/a.key\n";

        var read = await rig.ReadAsync("read_file", new { guest = Web, path = Variables });
        var opened = await rig.ReadAsync("open_guest_file", new { guest = Web, path = Variables });
        var found = await rig.ReadAsync(
            "search_files",
            new
            {
                guest = Web,
                path = "/docker/shop",
                text = "DB_PASS",
            }
        );
        var refusal = await rig.GetErrorAsync("read_file", new { guest = Web, path = "/docker/other/.env" });
        var change = new
        {
            guest = Web,
            title = "Update",
            files = new[] { Edit(Variables, "VERSION=1", "VERSION=2") },
        };
        await rig.WaitForRunAsync(await rig.ApproveAsync(ChangeTool, change), ClockStep);

        Assert.Equal((Shown, Shown), ($"{read.GetProperty("text")}", $"{opened.GetProperty("text")}"));
        Assert.Equal("[2]", $"{opened.GetProperty("lockedLines")}");
        AssertContainsAll($"{opened.GetProperty("reloads")[0]}", "Apply the Compose file");
        AssertContainsAll($"{found}", "2: DB_PASSWORD=[redacted]");
        AssertContainsAll(refusal, "only under", "/docker/shop");
        Assert.Equal("VERSION=2\nDB_PASSWORD=two words\nTLS_KEY=/etc/ssl/a.key\n", rig.FindFile(Web, Variables)?.Text);
        var diff = Assert.Single((await rig.GetLatestChangeAsync(Web)).Blocks);
        Assert.Contains(" DB_PASSWORD=[redacted]", diff.Lines);
    }

    [Fact]
    public async Task Lines_that_only_refer_to_a_secret_can_be_written_also_in_a_job()
    {
        await using var rig = await StartAsync();
        const string Content =
            "password: !secret mqtt_password\nproxy_set_header Authorization $http_authorization;\n"
            + "PUBLIC_KEY=abc123456\nproxy_pass: http://x\n";
        var change = new
        {
            guest = Web,
            title = "Add",
            files = new[] { new { path = "/etc/app.conf", content = Content } },
            script = """sed -i "s/^password=.*/password={{generate:a}}/" /etc/x""",
        };
        var job = new { title = "Add", steps = new[] { new { tool = ChangeTool, args = change } } };

        var (_, alone) = await rig.PreviewAsync(ChangeTool, change);
        var (_, inJob) = await rig.PreviewAsync("run_job", job);

        Assert.All([alone, inJob], answer => AssertContainsAll($"{answer}", "password: !secret mqtt_password"));
    }
}
