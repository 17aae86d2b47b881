using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All & ~WorkerGroups.Monitoring)]
public sealed class SelfMonitorTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_full_data_disk_gives_one_message_and_a_degraded_status_until_there_is_space_again()
    {
        using var folder = new TestFolder();
        using var mount = TmpfsMount.Tmpfs(folder.Path, "32m");
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2, adjust: builder =>
            Directory.CreateSymbolicLink(
                builder.Configuration["Data:Folder"]!,
                Directory.CreateDirectory(folder.File("data")).FullName
            )
        );
        var server = rig.Cluster.Server;
        await rig.AddWebhookAsync(hook);
        await rig.AdvanceAsync(Minute, 3);
        var ballast = folder.File("ballast");
        await Assert.ThrowsAsync<IOException>(() => FillAsync(ballast));

        await rig.FaultAsync("guest-crash", "102");
        await rig.AdvanceAsync(Minute * 5, 3);

        Assert.Equal([("The data disk of Jarvis is full.", false)], GetMessages(hook));
        Assert.Equal("degraded", await GetReadinessAsync(server));

        File.Delete(ballast);
        await rig.AdvanceAsync(Minute * 5, 3);

        Assert.Equal("healthy", await GetReadinessAsync(server));
        Assert.Equal(
            [("The data disk of Jarvis is full.", false), ("The data disk of Jarvis is full.", true)],
            GetMessages(hook).Where(message => !message.Title.Contains("db (102)", StringComparison.Ordinal))
        );
        Assert.Contains(GetMessages(hook), message => message.Title.Contains("db (102)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_database_that_cannot_be_written_is_reported_as_soon_as_the_channel_accepts_it()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(hook.Address);
        var earlier = hook.Requests.Count;
        var db = rig.Server.Services.GetRequiredService<AppDb>();
        var writer = await db.WriteAsync(connection => connection, Cancellation);
        await using var command = writer.CreateCommand();
        command.CommandText = "PRAGMA query_only = ON";
        await command.ExecuteNonQueryAsync(Cancellation);
        hook.Respond = _ => (503, "{}");

        await Assert.ThrowsAsync<SqliteException>(() =>
            db.WriteAsync(connection => connection.Run("CREATE TABLE probe (id)"), Cancellation)
        );
        await rig.AdvanceAsync(Minute);
        hook.Respond = _ => (200, "{}");
        await rig.AdvanceAsync(Minute * 3);
        Assert.Equal("degraded", await GetReadinessAsync(rig.Server));

        command.CommandText = "PRAGMA query_only = OFF";
        await command.ExecuteNonQueryAsync(Cancellation);
        await rig.AdvanceAsync(Minute * 3);

        const string title = "Jarvis cannot use its databases.";
        Assert.Equal([(title, false), (title, false), (title, true)], GetMessages(hook).Skip(earlier));
        Assert.Equal("healthy", await GetReadinessAsync(rig.Server));
    }

    [Fact]
    public async Task A_background_job_is_reported_once_it_has_failed_for_fifteen_minutes()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(hook.Address);
        var supervisor = rig.Server.Services.GetRequiredService<WorkerSupervisor>();

        await supervisor.RunAsync("sweeping", _ => throw new EventLogUnavailableException("No."), Cancellation);
        await rig.AdvanceAsync(Minute * 14);
        Assert.Empty(GetMessages(hook));
        await rig.AdvanceAsync(Minute * 5);
        await supervisor.RunAsync("sweeping", _ => Task.CompletedTask, Cancellation);
        await rig.AdvanceAsync(Minute * 2);

        const string title = "A background job of Jarvis keeps failing.";
        Assert.Equal([(title, false), (title, true)], GetMessages(hook));
    }

    [Fact]
    public async Task A_channel_that_keeps_failing_is_reported_through_the_others()
    {
        await using var broken = await FakeWebhookServer.StartAsync();
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(broken.Address, "Phone");
        await rig.AddWebhookChannelAsync(hook.Address);
        broken.Respond = _ => (503, "{}");
        var problem = EventLogFixture.CreateEvent() with { Type = "drill.inconclusive", Severity = Severity.Warning };

        await rig.Server.Services.GetRequiredService<EventLog>().AppendAsync(problem, Cancellation);
        await rig.AdvanceAsync(Minute * 45);

        Assert.Single(GetMessages(hook), ("Notifications via Phone are failing.", false));
    }

    private static async Task FillAsync(string path)
    {
        await using var file = new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0);
        var block = new byte[4096];
        while (true)
        {
            await file.WriteAsync(block, Cancellation);
        }
    }

    private static async Task<string?> GetReadinessAsync(TestServer server)
    {
        var body = await server.Http.GetFromJsonAsync<JsonElement>("/api/health/ready", Cancellation);
        return body.GetProperty("status").GetString();
    }

    private static List<(string Title, bool IsOver)> GetMessages(FakeWebhookServer hook) =>
        [.. hook.Requests.Select(request => ($"{request.Body!["title"]}", (bool)request.Body["over"]!))];
}
