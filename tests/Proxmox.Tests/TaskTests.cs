using Jarvis.Proxmox.Wire;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class TaskTests
{
    private static readonly Upid Task1 = Upid.Parse("UPID:pve2:00000D07:0000DAB9:5FBE5E87:qmstart:100:mon@pve!tok:");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("OK", TaskOutcome.Ok, 0)]
    [InlineData("WARNINGS: 2", TaskOutcome.Warnings, 2)]
    [InlineData("VM quit/powerdown failed - got timeout", TaskOutcome.Error, 0)]
    [InlineData("interrupted by signal", TaskOutcome.Error, 0)]
    [InlineData("unexpected status", TaskOutcome.Unknown, 0)]
    public async Task A_task_is_polled_on_its_own_node_until_it_ends(
        string exitStatus,
        TaskOutcome outcome,
        int warnings
    )
    {
        var polls = 0;
        await using var server = TaskServer(() => ++polls < 3 ? Running : Stopped(exitStatus), 12);
        using var client = Clients.Create(server);
        var result = await client.WaitAsync(Task1, null, Cancellation);

        Assert.Equal((outcome, exitStatus, warnings), (result.Outcome, result.ExitStatus, result.Warnings));
        Assert.Equal(10, result.LastLogLines.Count);
        Assert.Equal("line 12", result.LastLogLines[^1]);
        Assert.StartsWith(
            "/api2/json/nodes/pve2/tasks/UPID%3Apve2%3A00000D07%3A0000DAB9%3A5FBE5E87%3Aqmstart%3A100%3Amon%40pve%21tok%3A/status",
            server.Requests.First().Target,
            StringComparison.Ordinal
        );
        Assert.Equal(3, polls);
    }

    [Fact]
    public async Task Log_lines_are_delivered_once_each_and_in_order()
    {
        var polls = 0;
        await using var server = TaskServer(() => ++polls < 3 ? Running : Stopped("OK"), () => polls * 400);
        using var client = Clients.Create(server);
        var lines = new List<TaskLogLine>();
        await client.WaitAsync(Task1, lines.Add, Cancellation);
        Assert.Equal(Enumerable.Range(1, 1200), lines.Select(line => (int)line.N));
    }

    [Fact]
    public async Task A_log_can_be_read_as_it_grows()
    {
        var polls = 0;
        await using var server = TaskServer(() => ++polls < 3 ? Running : Stopped("OK"), () => polls);
        using var client = Clients.Create(server);
        var lines = new List<string>();
        await foreach (var line in client.FollowLogAsync(Task1, Cancellation))
        {
            lines.Add(line.T!);
        }

        Assert.Equal(["line 1", "line 2", "line 3"], lines);
    }

    [Fact]
    public async Task Polling_stops_when_the_log_reader_exits_early()
    {
        var clock = new FakeTimeProvider();
        await using var server = TaskServer(() => Running, 3);
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        await foreach (var line in client.FollowLogAsync(Task1, Cancellation))
        {
            Assert.Equal("line 1", line.T);
            break;
        }

        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(2, server.Requests.Count);
    }

    [Fact]
    public async Task An_empty_log_has_no_lines()
    {
        await using var server = new ScriptedServer(
            (request, connection) =>
                connection.SendJsonAsync(
                    request.Target.Contains("/log", StringComparison.Ordinal)
                        ? """{"total":1,"data":[{"n":1,"t":"no content"}]}"""
                        : Stopped("OK")
                )
        );
        using var client = Clients.Create(server);
        var lines = new List<TaskLogLine>();
        await client.WaitAsync(Task1, lines.Add, Cancellation);
        Assert.Empty(lines);
    }

    [Fact]
    public async Task A_garbled_response_does_not_end_the_wait()
    {
        var polls = 0;
        await using var server = TaskServer(
            () =>
                ++polls switch
                {
                    1 => Running,
                    2 => "<html>",
                    3 => "{\"data\":",
                    _ => Stopped("OK"),
                },
            1
        );
        using var client = Clients.Create(server);
        Assert.Equal(TaskOutcome.Ok, (await client.WaitAsync(Task1, null, Cancellation)).Outcome);
    }

    [Fact]
    public async Task A_task_whose_node_becomes_unreachable_has_an_unknown_outcome()
    {
        var polls = 0;
        await using var server = new ScriptedServer(
            (_, connection) =>
                ++polls == 1 ? connection.SendJsonAsync(Running) : connection.SendJsonAsync("", 595, "No route to host")
        );
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                UnreachableTaskTimeout = TimeSpan.FromSeconds(0.5),
            },
            TimeProvider.System
        );
        var result = await client.WaitAsync(Task1, null, Cancellation);

        Assert.Equal(TaskOutcome.Unknown, result.Outcome);
        Assert.Contains("pve2 is unreachable", result.ExitStatus, StringComparison.Ordinal);
        Assert.Contains("No route to host", result.ExitStatus, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_task_fails_immediately()
    {
        await using var server = ScriptedServer.Responding(
            """{"data":null,"errors":{"upid":"no such task"}}""",
            400,
            "Parameter verification failed."
        );
        using var client = Clients.Create(server);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.WaitAsync(Task1, null, Cancellation));
        Assert.Equal("no such task", failure.Errors["upid"]);
    }

    [Fact]
    public async Task Waiting_can_be_cancelled()
    {
        await using var server = TaskServer(() => Running, 1);
        using var client = Clients.Create(server);
        using var source = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var waiting = client.WaitAsync(Task1, _ => source.Cancel(), source.Token);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
    }

    [Fact]
    public async Task A_task_is_stopped_with_a_DELETE_request()
    {
        await using var server = ScriptedServer.Responding("""{"data":null}""");
        using var client = Clients.Create(server);
        await client.StopTaskAsync(Task1, Cancellation);
        Assert.Equal("DELETE", Assert.Single(server.Requests).Method);
    }

    private static string Running =>
        """{"data":{"status":"running","upid":"x","node":"pve2","pid":1,"type":"qmstart","id":"100","user":"mon@pve"} }""";

    private static string Stopped(string exitStatus) =>
        $$"""{"data":{"status":"stopped","exitstatus":"{{exitStatus}}","upid":"x"} }""";

    private static ScriptedServer TaskServer(Func<string> status, int lines) => TaskServer(status, () => lines);

    private static ScriptedServer TaskServer(Func<string> status, Func<int> lines) =>
        new(
            (request, connection) =>
            {
                if (!request.Target.Contains("/log?", StringComparison.Ordinal))
                {
                    return connection.SendJsonAsync(status());
                }

                var query = request
                    .Target.Split('?')[1]
                    .Split('&')
                    .ToDictionary(part => part.Split('=')[0], part => int.Parse(part.Split('=')[1], null));
                var total = lines();
                var rows = Enumerable
                    .Range(1, total)
                    .Skip(query["start"])
                    .Take(query["limit"])
                    .Select(n => $$"""{"n":{{n}},"t":"line {{n}}"}""");
                return connection.SendJsonAsync($$"""{"total":{{total}},"data":[{{string.Join(',', rows)}}]}""");
            }
        );
}
