using System.Net;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Compatibility.Data;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class StorageServerTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Data => _folder.File("data");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Lost_databases_are_reported_by_health_and_by_the_verify_routes()
    {
        await using (var first = await TestServer.StartAsync(data: Data))
        {
            await first
                .Services.GetRequiredService<EventLog>()
                .AppendAsync(EventLogFixture.CreateEvent(), Cancellation);
        }

        await File.WriteAllBytesAsync(Path.Combine(Data, "safety.db"), [], Cancellation);
        await File.WriteAllBytesAsync(Path.Combine(Data, "events.db"), [], Cancellation);
        await using var server = await TestServer.StartAsync(data: Data);
        var access = (await server.SignInAsync()).Access;

        Assert.Equal("""{"status":"degraded"}""", await server.Http.GetStringAsync("/api/health/ready", Cancellation));
        using var health = await server.SendAsync(HttpMethod.Get, "/api/health", access);
        var text = await health.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains("safety.db is empty", text, StringComparison.Ordinal);
        Assert.Contains("events.db is empty", text, StringComparison.Ordinal);
        using var audit = await server.SendAsync(HttpMethod.Get, "/api/audit/verify", access);
        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "SAFETY_UNAVAILABLE", audit);
        using var policy = await server.SendAsync(HttpMethod.Get, "/api/policy", access);
        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "SAFETY_UNAVAILABLE", policy);
        using var events = await server.SendAsync(HttpMethod.Get, "/api/events/verify", access);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, events.StatusCode);
        Assert.Equal(0, new FileInfo(Path.Combine(Data, "safety.db")).Length);
    }

    [Fact]
    public async Task A_full_disk_gives_503_on_a_route_without_its_own_error_handling()
    {
        await using var server = await TestServer.StartAsync(configure: builder =>
            builder.Services.AddSingleton<HealthCheckService>(new FullDiskHealthService())
        );

        using var response = await server.SendAsync(HttpMethod.Get, "/api/health/ready");

        var problem = await ProblemResponse.AssertAsync(
            HttpStatusCode.ServiceUnavailable,
            "DATABASE_UNAVAILABLE",
            response
        );
        Assert.Contains("disk is full", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_event_log_recovers_from_a_read_only_start_although_it_was_read_meanwhile()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        using var mount = TmpfsMount.Tmpfs(fixture.Folder, "16m");
        // The previous release left WAL index files behind, so readers can open on a read-only mount.
        ReleasedData.Baseline.ExtractDataFolder(fixture.Folder);
        mount.Remount("ro");
        await fixture.ReopenAsync();
        Assert.NotEmpty((await fixture.Log.ReadAsync(new EventQuery(), Cancellation)).Items);
        Assert.False(fixture.Log.Health.Available);
        Assert.Null(DatabaseInspector.FindDamage(Path.Combine(fixture.Folder, "safety.db")));

        mount.Remount("rw");
        await Polling.UntilAsync("the event log to open", () =>
        {
            fixture.Time.Advance(TimeSpan.FromSeconds(5));
            return fixture.Log.Health.Available;
        });

        Assert.True(await fixture.Log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation) > 0);
        await fixture.CloseAsync();
    }

    private sealed class FullDiskHealthService : HealthCheckService
    {
        public override Task<HealthReport> CheckHealthAsync(
            Func<HealthCheckRegistration, bool>? predicate,
            CancellationToken cancellationToken = default
        ) => throw new SqliteException("database or disk is full", 13);
    }
}
