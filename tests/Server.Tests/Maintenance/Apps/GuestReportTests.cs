using Jarvis.Maintenance.Apps;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Maintenance.Apps;

public sealed class GuestReportTests
{
    private const string Sections = "section services ok\nsection ports ok\nsection docker ok\nsection podman absent";

    [Theory]
    [InlineData("\"status\":\"exited\",\"exitCode\":0", AppState.Finished)]
    [InlineData("\"status\":\"exited\",\"exitCode\":143", AppState.Stopped)]
    [InlineData("\"status\":\"exited\",\"exitCode\":137", AppState.Stopped)]
    [InlineData("\"status\":\"exited\",\"exitCode\":137,\"oom\":true", AppState.Failed)]
    [InlineData("\"status\":\"exited\",\"exitCode\":1", AppState.Failed)]
    [InlineData("\"status\":\"exited\",\"exitCode\":1,\"restartPolicy\":\"always\"", AppState.Stopped)]
    [InlineData("\"status\":\"exited\",\"error\":\"runc failed\",\"restartPolicy\":\"always\"", AppState.Failed)]
    [InlineData("\"status\":\"exited\",\"exitCode\":143,\"oom\":true", AppState.Stopped)]
    [InlineData("\"status\":\"restarting\"", AppState.Restarting)]
    [InlineData("\"status\":\"new\"", AppState.Unknown)]
    public void The_state_tells_a_stop_and_a_job_from_an_error(string fields, AppState expected) =>
        Assert.Equal(expected, Assert.Single(Build(Container(fields))).LastStatus.State);

    [Theory]
    [InlineData("running", AppState.Running)]
    [InlineData("exited", AppState.Failed)]
    public void A_Swarm_slot_is_judged_by_its_newest_task_and_never_restarted(string status, AppState expected)
    {
        var app = Assert.Single(Build($"{Task("old", "exited", 1)}\n{Task("new", status, 2)}"));

        Assert.Equal(("shop_api.1", "new", expected), (app.Name, app.Container!.Id, app.LastStatus.State));
        var refusal = Assert.Throws<WrongStateException>(() => AppCommands.Restart(app));
        Assert.EndsWith("docker service update --force shop_api", refusal.Message, StringComparison.Ordinal);

        static string Task(string id, string state, int day) =>
            $$"""container docker {"id":"{{id}}","name":"/shop_api.1.{{id}}","swarmTask":"shop_api.1.{{id}}","status":"{{state}}","exitCode":1,"startedAt":"2026-01-0{{day}}T00:00:00Z"}""";
    }

    [Fact]
    public void A_rising_restart_count_is_a_loop_until_the_container_stays_up()
    {
        const string Running = "\"status\":\"running\",\"startedAt\":\"1970-01-01T00:16:40Z\",\"restarts\":";
        var first = Build($"time 1010\n{Container(Running + 1)}");
        var second = Build($"time 1010\n{Container(Running + 4)}", first);
        var third = Build($"time 2000\n{Container(Running + 4)}", second);

        Assert.Equal(
            [AppState.Running, AppState.Restarting, AppState.Running],
            new[] { first, second, third }.Select(apps => apps[0].LastStatus.State)
        );
    }

    [Fact]
    public void A_failed_service_stays_an_app_and_infrastructure_is_none()
    {
        var first = Build(
            """
            unit shop.service active running
            unit ssh.service active running
            unit postfix@-.service active running
            port tcp 00000000:1F90 9 node /system.slice/shop.service
            port tcp 00000000:0016 8 sshd /system.slice/ssh.service
            port tcp 0100007F:0019 7 master /system.slice/system-postfix.slice/postfix@-.service
            """
        );

        var app = Assert.Single(Build("unit shop.service failed failed", first));

        Assert.Equal(("shop", AppState.Failed), (Assert.Single(first).Name, app.LastStatus.State));
        Assert.Equal("http://10.0.0.5:8080/", AppAddress.Find(app, "10.0.0.5")?.Url);
    }

    [Fact]
    public void An_unreadable_section_or_report_removes_no_app()
    {
        var first = Build(Container("\"status\":\"running\""));

        Assert.Equal(AppState.Unknown, Assert.Single(Build("container docker {\"id\":", first)).LastStatus.State);
        Assert.Null(GuestReportParser.Parse($"jarvis-apps 1\n{Sections}\n"));
    }

    [Theory]
    [InlineData("127.0.0.2")]
    [InlineData("::ffff:127.0.0.2")]
    [InlineData("0.0.0.0")]
    [InlineData("::")]
    [InlineData("169.254.1.1")]
    [InlineData("224.0.0.1")]
    public void An_address_that_no_guest_can_have_is_ignored(string address) =>
        Assert.Equal(
            "192.0.2.7",
            Assert.Single(Parse($"address eth0 {address}/8\naddress eth1 192.0.2.7/24").Addresses).ToString()
        );

    [Theory]
    [InlineData("ExecMainStatus=143 Result=exit-code", AppState.Stopped)]
    [InlineData("ExecMainStatus=143 Result=oom-kill", AppState.Failed)]
    [InlineData("ExecMainStatus=1 Result=exit-code", AppState.Failed)]
    public void A_service_that_answers_a_stop_with_code_143_has_not_failed(string details, AppState expected)
    {
        var apps = Build($"unit nginx.service failed failed\nunit-details Id=nginx.service {details}");

        Assert.Equal(expected, Assert.Single(apps).LastStatus.State);
    }

    [Fact]
    public void A_Docker_unit_that_systemd_no_longer_lists_was_stopped()
    {
        Assert.Equal(ServiceStatus.Stopped, Parse("unit ssh.service active running").GetDockerServiceStatus());
        Assert.Equal(ServiceStatus.Failed, Parse("unit docker.service failed failed").GetDockerServiceStatus());
    }

    private static GuestReport Parse(string records) =>
        GuestReportParser.Parse($"jarvis-apps 1\n{records}\n{Sections}\nend\n")!;

    private static string Container(string fields) =>
        $$"""container docker {"id":"1","name":"/tool","image":"example/tool:1",{{fields}}}""";

    private static IReadOnlyList<GuestApp> Build(string records, IReadOnlyList<GuestApp>? previous = null) =>
        new AppListBuilder(Parse(records), previous ?? [], DateTimeOffset.UnixEpoch).Build();
}
