using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Updates;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class GuestComparisonTests
{
    private const string Web = "unit web.service active running\nunit-details Id=web.service ";
    private const string Enabled = Web + "UnitFileState=enabled ";
    private const string Stopped = "unit web.service inactive dead";
    private const string Failed = "unit web.service failed failed";
    private const string Port = "\nport tcp 00000000:0050 9 web /system.slice/web.service";
    private const string Ssh = "openrc sshd started 7 1 boot";
    private const string Container = "container docker {\"id\":\"1\",\"name\":\"/shop\",\"image\":\"example/a:1\",";
    private const string Running = Container + "\"status\":\"running\"";
    private const string Always = ",\"restartPolicy\":\"always\"";
    private const string Docker = "\nunit docker.service active running\nunit-details Id=docker.service InvocationID=";

    [Theory]
    [InlineData(Enabled, Failed, "The service web has failed.")]
    [InlineData(Enabled, Stopped, "The service web is not running.")]
    [InlineData(Enabled + "TriggeredBy=web.socket", Failed, "The service web has failed.")]
    [InlineData(Enabled + Port, Enabled, "The port 80/tcp is closed.")]
    [InlineData(Web + Port, "", "The port 80/tcp is closed.")]
    [InlineData(
        Enabled + Port,
        Enabled + "\nport tcp 0100007F:0050 9 web /",
        "The port 80/tcp listens only on loopback."
    )]
    [InlineData("openrc web started 0 1 boot", "openrc web crashed 0 1 boot", "The service web has failed.")]
    [InlineData(Ssh + "\nport tcp 00000000:0016 7 sshd /openrc.sshd", Ssh, "The port 22/tcp is closed.")]
    [InlineData(Running + Always + "}", "", "The container shop no longer exists.")]
    [InlineData(
        Running + "}",
        Container + "\"status\":\"exited\",\"exitCode\":1}",
        "The container shop is not running."
    )]
    [InlineData(
        Running + ",\"health\":\"healthy\"}",
        Running + ",\"health\":\"unhealthy\"}",
        "The container shop is unhealthy."
    )]
    [InlineData(
        Running + Always + "}",
        "section docker stopped",
        "The container shop is down, because Docker is not running."
    )]
    public void What_stops_working_is_named(string before, string after, string expected) =>
        Assert.Equal([expected], Compare(before, after).Select(result => result.Message));

    [Theory]
    [InlineData(Enabled + "Type=oneshot", Failed)]
    [InlineData(Enabled + "Transient=yes", Failed)]
    [InlineData(Enabled + "TriggeredBy=web.timer", Failed)]
    [InlineData(Enabled + "TriggeredBy=web.socket", Stopped)]
    [InlineData(Enabled + "BusName=org.example", Stopped)]
    [InlineData(Web + "UnitFileState=static BusName=org.example", Failed)]
    [InlineData(Web + "UnitFileState=disabled", Stopped)]
    [InlineData(Failed, Failed)]
    [InlineData("unit user@0.service active running", "unit user@0.service failed failed")]
    [InlineData("unit jarvis-1.service active running", "unit jarvis-1.service failed failed")]
    [InlineData(
        "unit php8.2-fpm.service active running",
        "unit php8.2-fpm.service failed failed\nunit php8.3-fpm.service active running"
    )]
    [InlineData(Enabled + "\nport tcp 00000000:9C40 9 web /system.slice/web.service", Enabled)]
    [InlineData(Enabled + "\nport udp 00000000:2710 9 web /system.slice/web.service", Enabled)]
    [InlineData(Enabled + "\nport udp 00000000:0044 9 web /system.slice/web.service", Enabled)]
    [InlineData("port tcp 00000000:1F40 9 python /user.slice/session-1.scope", "")]
    [InlineData(Running + "}", Container + "\"status\":\"exited\",\"exitCode\":0}")]
    [InlineData(Ssh + "\nport tcp 00000000:1F40 9,8,7 python /openrc.sshd", Ssh)]
    [InlineData(Ssh + "\nport tcp 0100007F:177A 8,7 sshd /openrc.sshd", Ssh)]
    [InlineData(Running + "}", "")]
    [InlineData(Running + Always + ",\"health\":\"unhealthy\"}", "")]
    [InlineData(Running + "}" + Docker + "1", Container + "\"status\":\"exited\",\"exitCode\":143}" + Docker + "2")]
    public void What_can_end_for_another_reason_is_no_regression(string before, string after) =>
        Assert.Empty(Compare(before, after));

    [Theory]
    [InlineData(Web + "UnitFileState=disabled" + Port, 0)]
    [InlineData(Enabled + Port, 2)]
    [InlineData(Web + "UnitFileState=generated WantedBy=multi-user.target" + Port, 2)]
    [InlineData(Running + ",\"health\":\"healthy\"}", 0)]
    [InlineData(Running + Always + "}", 1)]
    public void After_a_reboot_only_what_starts_at_boot_is_expected(string before, int regressions) =>
        Assert.Equal(regressions, Compare(before, Stopped, rebooted: true).Count);

    [Theory]
    [InlineData(Enabled, "section services timeout")]
    [InlineData(Running + "}", "section docker timeout")]
    [InlineData(Running + ",\"health\":\"healthy\"}", Running + ",\"health\":\"starting\"}")]
    [InlineData(Running + "}", Running + ",\"health\":\"starting\"}")]
    [InlineData(Running + "}", Running + ",\"health\":\"unhealthy\"}")]
    public void What_cannot_be_read_is_unknown(string before, string after) =>
        Assert.Equal(ServiceCheckStatus.Unknown, Assert.Single(Compare(before, after)).Status);

    [Fact]
    public void A_restart_loop_is_ignored_before_the_update_and_found_after_it()
    {
        Assert.Empty(GuestBaseline.Create(Parse(Enabled + "InvocationID=1"), Parse(Enabled + "InvocationID=2")).Items);

        var comparison = new GuestComparison(GuestBaseline.Create(Parse(Enabled), Parse(Enabled)), rebooted: false);
        comparison.Compare(new(Parse(Enabled + "NRestarts=1"), null));

        var result = Assert.Single(comparison.Compare(new(Parse(Enabled + "NRestarts=2"), null)));
        Assert.Equal("The service web keeps restarting.", result.Message);
    }

    [Fact]
    public void An_update_is_verified_only_if_its_containers_are_compared()
    {
        var report = Parse(Enabled);
        var comparison = new GuestComparison(
            GuestBaseline.Create(report, report) with
            {
                UpdatedContainers = ["shop"],
            },
            rebooted: false
        );
        comparison.Compare(new(report, null));

        var result = comparison.Summarize();

        Assert.Equal((null, "shop could not be compared"), (result.Status, result.Gap));
    }

    [Theory]
    [InlineData(Running + "}", Container + "\"status\":\"exited\",\"exitCode\":0}", "shop")]
    [InlineData(Running + "}", "", "shop")]
    [InlineData(Web + "UnitFileState=disabled" + Port, Stopped, "web")]
    public void What_a_reboot_leaves_stopped_is_never_verified(string before, string after, string name)
    {
        const string Other = "unit db.service active running\nunit-details Id=db.service UnitFileState=enabled\n";
        var report = Parse(Other + before);
        var comparison = new GuestComparison(GuestBaseline.Create(report, report), rebooted: true);
        comparison.Compare(new(Parse(Other + after), null));

        var verdict = new UpdateVerdict(new(ServiceCheckStatus.Passing, ""), comparison.Summarize());

        Assert.Empty(comparison.TakeContainersToStart());
        Assert.Equal((null, $"{name} was running and is now stopped"), (verdict.Status, verdict.Comparison.Gap));
    }

    [Theory]
    [InlineData("http://10.0.0.1/", null, true)]
    [InlineData("https://proxy.example/", null, true)]
    [InlineData("http://10.0.0.1/", "shop", false)]
    [InlineData("https://proxy.example/", "shop", false)]
    public void A_failing_check_points_to_a_Compose_update_only_if_it_is_about_its_containers(
        string url,
        string? touched,
        bool expected
    )
    {
        var report = Parse(Enabled + Port);
        var baseline = GuestBaseline.Create(report, report) with
        {
            TouchedContainers = touched is null ? null : [touched],
        };
        var comparison = new GuestComparison(baseline, rebooted: false);
        comparison.Compare(new(report, null));
        var failure = new ServiceCheckRun("1", "Web", ServiceCheckStatus.Failing, "")
        {
            Settings = new("Web", ServiceCheckKind.Http, url),
        };

        var verdict = new UpdateVerdict(
            new(ServiceCheckStatus.Failing, "") { Failures = [failure] },
            comparison.Summarize() with
            {
                IsEvidence = comparison.IsEvidence,
            }
        );

        Assert.Equal(expected, verdict.PointsToUpdate);
    }

    [Fact]
    public void A_service_that_is_gone_is_not_reported_as_running()
    {
        var comparison = new GuestComparison(GuestBaseline.Create(Parse(Enabled), Parse(Enabled)), rebooted: false);
        comparison.Compare(new(Parse(""), null));

        var result = comparison.Summarize();

        Assert.Equal((null, "Ended without an error, or removed: 1 service (web)."), (result.Status, result.Detail));
    }

    [Theory]
    [InlineData("port tcp 00000000:0050 9 nginx /", "on port 80")]
    [InlineData("port udp 00000000:0202 9 rsyslogd /", "on port 514")]
    [InlineData("port tcp 00000000:2382 1 systemd /init.scope", "on port 9090")]
    [InlineData("unit cloudflared.service active running", "through cloudflared")]
    [InlineData(Running + ",\"networkMode\":\"lan\"}", "an address of its own")]
    [InlineData(Running + ",\"networkMode\":\"bridge\"}", null)]
    [InlineData("port tcp 0100007F:1538 9 postgres /", null)]
    [InlineData("port tcp 00000000:0016 9 sshd /", null)]
    [InlineData("port tcp 00000000:0016 1 systemd /init.scope", null)]
    [InlineData("port udp 00000000:0044 9 dhclient /", null)]
    [InlineData("port udp 00000000:C350 9 app /", null)]
    [InlineData("port udp 00000000:8595 9 ld-linux /", "on port 34197")]
    [InlineData("port udp 00000000:C350 9 factorio /", "on port 50000")]
    [InlineData("port udp 0100007F:8595 9 factorio /", null)]
    public void What_other_computers_can_reach_counts_as_a_way_to_write(string records, string? expected)
    {
        var risk = WriteExposure.Find(Parse(records));

        Assert.True(expected is null ? risk is null : risk?.Contains(expected, StringComparison.Ordinal), risk);
    }

    [Theory]
    [InlineData("C350", 2, "it serves data to other computers on port 50000 and can accept writes")]
    [InlineData("C351", 2, null)]
    [InlineData("C350", 1, null)]
    public void A_high_UDP_port_that_survives_a_restart_belongs_to_a_server(string port, int instance, string? expected)
    {
        var earlier = Parse($"{Enabled}InvocationID=1\nport udp 00000000:C350 9 web /system.slice/web.service");
        var current = Parse(
            $"{Enabled}InvocationID={instance}\nport udp 00000000:{port} 9 web /system.slice/web.service"
        );

        Assert.Empty(current.Ports.Items);
        Assert.Equal(expected, WriteExposure.Find(WriteExposure.AddFixedPorts(earlier, current)));
    }

    private static List<ServiceCheckRun> Compare(string before, string after, bool rebooted = false) =>
        new GuestComparison(GuestBaseline.Create(Parse(before), Parse(before)), rebooted)
            .Compare(new(Parse(after), null))
            .FindAll(result => result.Status is not ServiceCheckStatus.Passing);

    private static GuestReport Parse(string records) =>
        GuestReportParser.Parse(
            $"jarvis-apps 1\ninit systemd\nsection services ok\nsection ports ok\nsection docker ok\nsection podman absent\n{records}\nend\n"
        )!;
}
