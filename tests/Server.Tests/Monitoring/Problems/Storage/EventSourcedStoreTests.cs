using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.All)]
public sealed class EventSourcedStoreTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_active_alert_survives_a_restart_and_is_cleared_only_once()
    {
        Alert raised;
        await using (var server = await StartAsync())
        {
            raised = await GetAlertStore(server).RaiseAsync(CreateEntry(GetAlertStore(server)), Cancellation);
            await GetAlertStore(server)
                .ChangeAsync(raised.Id, a => a with { AcknowledgedBy = "anna" }, "anna", Cancellation);
        }

        await using var restarted = await StartAsync();
        Assert.True(await GetAlertStore(restarted).Entries.TryCatchUpAsync(Cancellation));
        Assert.Equal("anna", Assert.Single(GetAlertStore(restarted).Active).AcknowledgedBy);
        Assert.NotNull(await GetAlertStore(restarted).ClearAsync(raised.Id, "Recovered.", Cancellation));
        Assert.Null(await GetAlertStore(restarted).ClearAsync(raised.Id, "Recovered.", Cancellation));
        Assert.Empty(GetAlertStore(restarted).Active);
        Assert.NotNull((await GetAlertStore(restarted).Entries.FindAsync(raised.Id, Cancellation))!.ClearedAt);
        var alertEvents = await restarted
            .Services.GetRequiredService<EventLog>()
            .ReadAfterAsync(0, "alert", 100, Cancellation);
        Assert.Equal(["alert.raised", "alert.changed", "alert.cleared"], alertEvents.Select(e => e.Event.Type));
        Assert.All(alertEvents, e => Assert.Equal(raised.Id, e.Event.Correlation));
    }

    [Fact]
    public async Task Rebuilding_from_the_event_log_restores_the_same_rows()
    {
        await using (var server = await StartAsync())
        {
            for (var i = 0; i < 20; i++)
            {
                var alert = await GetAlertStore(server)
                    .RaiseAsync(CreateEntry(GetAlertStore(server)) with { Target = $"guest/{100 + i}" }, Cancellation);
                if (i % 3 == 0)
                {
                    await GetAlertStore(server).ClearAsync(alert.Id, "Over.", Cancellation);
                }

                await GetIncidentStore(server).OpenAsync(CreateEntry(GetIncidentStore(server), alert), Cancellation);
            }
        }

        var before = ReadRows();
        // 20 alerts, 20 incidents, 13 open problems and 2 cursors.
        Assert.Equal(55, before.Count);
        var run = await CliRun.ExecuteAsync("rebuild", "--data", _folder.File("data"));
        Assert.Equal((0, ""), (run.Code, run.Error));
        Assert.Contains(
            "Rebuilt 20 alerts from 27 events; all matched the event log.",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(before, ReadRows());

        ExecuteSql(
            "DELETE FROM monitor_entries WHERE family = 'incident'; "
                + "UPDATE monitor_entries SET data = '{}' WHERE open = 0"
        );
        run = await CliRun.ExecuteAsync("rebuild", "--data", _folder.File("data"));
        Assert.Contains("7 did not match the event log", run.Output, StringComparison.Ordinal);
        Assert.Contains("Rebuilt 20 incidents from 20 events; 20 did not match", run.Output, StringComparison.Ordinal);
        Assert.Equal(before, ReadRows());
    }

    [Fact]
    public async Task Rebuilding_fails_with_a_message_if_the_folder_cannot_be_locked()
    {
        var lockFile = _folder.File("in-use");
        await File.WriteAllTextAsync(_folder.File("events.db"), "", Cancellation);
        await File.WriteAllTextAsync(lockFile, "", Cancellation);
        // A shared lock passes the check for a running server, but blocks the exclusive lock.
        await using var shared = new FileStream(lockFile, FileMode.Open, FileAccess.Read, FileShare.Read);

        var run = await CliRun.ExecuteAsync("rebuild", "--data", _folder.Path);

        Assert.Equal(1, run.Code);
        Assert.Contains("a server is using", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_event_that_was_not_projected_before_a_crash_is_applied_after_the_restart()
    {
        await using (var server = await StartAsync())
        {
            await GetAlertStore(server).RaiseAsync(CreateEntry(GetAlertStore(server)), Cancellation);
        }

        ExecuteSql("DELETE FROM monitor_entries; DELETE FROM monitor_followed");
        await using var restarted = await StartAsync();
        await GetAlertStore(restarted).Entries.TryCatchUpAsync(Cancellation);
        Assert.Single(GetAlertStore(restarted).Active);
        Assert.Equal(3, ReadRows().Count);
    }

    [Fact]
    public async Task An_unavailable_event_log_is_reported_and_no_alert_is_raised()
    {
        await File.WriteAllTextAsync(
            Path.Combine(Directory.CreateDirectory(_folder.File("data")).FullName, "events.db"),
            new string('x', 9000),
            Cancellation
        );
        await using var server = await StartAsync();
        await Assert.ThrowsAsync<EventStoreUnavailableException>(() =>
            GetAlertStore(server).RaiseAsync(CreateEntry(GetAlertStore(server)), Cancellation)
        );
        Assert.NotNull(GetAlertStore(server).Error);
        Assert.NotNull(GetIncidentStore(server).Error);
        Assert.Empty(GetAlertStore(server).Active);
        var health = await server.SendAsync(HttpMethod.Get, "/api/health", (await server.SignInAsync()).Access);
        Assert.Contains(
            "fixes are suspended",
            await health.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Retention_renews_open_records_and_deletes_closed_ones()
    {
        await using var server = await TestServer.StartAsync([("Events:KeepDays", "8")], data: _folder.File("data"));
        var (store, events) = (GetAlertStore(server), server.Services.GetRequiredService<EventLog>());
        var (active, cleared) = (
            await store.RaiseAsync(CreateEntry(store), Cancellation),
            await store.RaiseAsync(CreateEntry(store) with { Target = "guest/105" }, Cancellation)
        );
        await store.ClearAsync(cleared.Id, "Over.", Cancellation);
        for (var day = 0; day < 20; day++)
        {
            server.Time.Advance(TimeSpan.FromHours(24.5));
            await events.AppendAsync(
                new()
                {
                    Type = "test.mark",
                    Severity = Severity.Info,
                    Source = Source.System,
                    Summary = "A day went by.",
                },
                Cancellation
            );
            await store.Entries.ApplyRetentionAsync(server.Time.GetUtcNow(), Cancellation);
        }

        Assert.Equal(active.Id, Assert.Single(store.Active).Id);
        Assert.NotEmpty(await events.ReadAfterAsync(0, "alert", 100, Cancellation));
        Assert.Null(await store.Entries.FindAsync(cleared.Id, Cancellation));
    }

    [Fact]
    public async Task Concurrent_changes_are_all_applied()
    {
        await using var server = await StartAsync();
        var alert = await GetAlertStore(server).RaiseAsync(CreateEntry(GetAlertStore(server)), Cancellation);
        await Task.WhenAll(
            Enumerable
                .Range(0, 50)
                .Select(i =>
                    GetAlertStore(server)
                        .ChangeAsync(
                            alert.Id,
                            a => a with { Evidence = [.. a.Evidence, new($"{i}", "")] },
                            null,
                            Cancellation
                        )
                )
        );
        Assert.Equal(50, Assert.Single(GetAlertStore(server).Active).Evidence.Count);
    }

    [Fact]
    public async Task A_record_that_is_too_large_for_an_event_loses_some_of_its_evidence()
    {
        await using var server = await StartAsync();
        var alert = await GetAlertStore(server)
            .RaiseAsync(
                CreateEntry(GetAlertStore(server)) with
                {
                    Evidence = [.. Enumerable.Range(0, 100).Select(i => new Evidence($"{i}", new string('x', 1000)))],
                },
                Cancellation
            );
        Assert.InRange(alert.Evidence.Count, 5, 15);
        Assert.Equal("0", alert.Evidence[0].Label);
    }

    public void Dispose() => _folder.Dispose();

    private Task<TestServer> StartAsync() => TestServer.StartAsync(data: _folder.File("data"));

    private static AlertStore GetAlertStore(TestServer server) => server.Services.GetRequiredService<AlertStore>();

    private static IncidentStore GetIncidentStore(TestServer server) =>
        server.Services.GetRequiredService<IncidentStore>();

    private static Alert CreateEntry(AlertStore store) =>
        new()
        {
            Id = store.NewId(),
            Kind = AlertKinds.GuestCrashed,
            Cluster = "lab",
            Target = "guest/104",
            Node = "pve1",
            Name = "jellyfin (104)",
            Severity = AlertSeverity.Critical,
            Summary = "jellyfin (104) crashed.",
            LiveSummary = $"{LiveText.ForTarget("guest/104", "jellyfin (104)")} crashed.",
            RaisedAt = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero),
        };

    private static Incident CreateEntry(IncidentStore store, Alert alert) =>
        new()
        {
            Id = store.NewId(),
            State = IncidentState.Open,
            Kind = alert.Kind,
            Cluster = alert.Cluster,
            Target = alert.Target,
            Name = alert.Name,
            Severity = alert.Severity,
            Summary = alert.Summary,
            Alerts = [alert.Id],
            OpenedAt = alert.RaisedAt,
        };

    private List<string> ReadRows()
    {
        using var connection = OpenDatabase();
        using var command = connection.CreateCommand();
        command.CommandText =
            "SELECT family || id || cluster || open || event || data FROM monitor_entries UNION ALL "
            + "SELECT family || event FROM monitor_followed ORDER BY 1";
        using var reader = command.ExecuteReader();
        var rows = new List<string>();
        while (reader.Read())
        {
            rows.Add(reader.GetString(0));
        }

        return rows;
    }

    private void ExecuteSql(string sql)
    {
        using var connection = OpenDatabase();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    private SqliteConnection OpenDatabase()
    {
        var connection = new SqliteConnection($"Data Source={_folder.File("data/jarvis.db")};Pooling=False");
        connection.Open();
        return connection;
    }
}
