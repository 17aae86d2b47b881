using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Tests.Cli;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring;

public sealed class BookTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task What_is_wrong_survives_a_restart_and_ends_once()
    {
        Alert raised;
        await using (var server = await StartAsync())
        {
            raised = await Alerts(server).RaiseAsync(Some(Alerts(server)), Stop);
            await Alerts(server).ChangeAsync(raised.Id, a => a with { AcknowledgedBy = "anna" }, "anna", Stop);
        }

        await using var again = await StartAsync();
        Assert.True(await Alerts(again).Entries.TendAsync(Stop));
        Assert.Equal("anna", Assert.Single(Alerts(again).Active).AcknowledgedBy);
        Assert.NotNull(await Alerts(again).ClearAsync(raised.Id, "It is well again.", Stop));
        Assert.Null(await Alerts(again).ClearAsync(raised.Id, "It is well again.", Stop));
        Assert.Empty(Alerts(again).Active);
        Assert.NotNull((await Alerts(again).Entries.FindAsync(raised.Id, Stop))!.ClearedAt);
        var told = await again.Services.GetRequiredService<EventLog>().SinceAsync(0, "alert", 100, Stop);
        Assert.Equal(["alert.raised", "alert.changed", "alert.cleared"], told.Select(e => e.What.Type));
        Assert.All(told, e => Assert.Equal(raised.Id, e.What.Correlation));
    }

    [Fact]
    public async Task What_is_made_again_from_the_log_is_what_was_there()
    {
        await using (var server = await StartAsync())
        {
            for (var i = 0; i < 20; i++)
            {
                var alert = await Alerts(server)
                    .RaiseAsync(Some(Alerts(server)) with { Target = $"guest/{100 + i}" }, Stop);
                if (i % 3 == 0)
                {
                    await Alerts(server).ClearAsync(alert.Id, "Over.", Stop);
                }

                await Incidents(server).OpenAsync(Some(Incidents(server), alert), Stop);
            }
        }

        var before = Rows();
        Assert.Equal(42, before.Count);
        var run = await Run.Of("rebuild", "--data", _folder.File("data"));
        Assert.Equal((0, ""), (run.Code, run.Error));
        Assert.Contains(
            "20 alerts made again from 27 events; all were as the events say.",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(before, Rows());

        Change(
            "DELETE FROM monitor_entries WHERE family = 'incident'; UPDATE monitor_entries SET data = '{}' WHERE open = 0"
        );
        run = await Run.Of("rebuild", "--data", _folder.File("data"));
        Assert.Contains("7 were not as the events say", run.Output, StringComparison.Ordinal);
        Assert.Contains("20 incidents made again from 20 events; 20 were not", run.Output, StringComparison.Ordinal);
        Assert.Equal(before, Rows());
    }

    [Fact]
    public async Task A_server_that_died_between_the_event_and_the_book_has_the_event_s_word()
    {
        await using (var server = await StartAsync())
        {
            await Alerts(server).RaiseAsync(Some(Alerts(server)), Stop);
        }

        Change("DELETE FROM monitor_entries; DELETE FROM monitor_followed");
        await using var again = await StartAsync();
        await Alerts(again).Entries.TendAsync(Stop);
        Assert.Single(Alerts(again).Active);
        Assert.Equal(2, Rows().Count);
    }

    [Fact]
    public async Task A_server_without_memory_says_so_and_raises_nothing()
    {
        await File.WriteAllTextAsync(
            Path.Combine(Directory.CreateDirectory(_folder.File("data")).FullName, "events.db"),
            new string('x', 9000),
            Stop
        );
        await using var server = await StartAsync();
        await Assert.ThrowsAsync<NoMemoryException>(() => Alerts(server).RaiseAsync(Some(Alerts(server)), Stop));
        Assert.NotNull(Alerts(server).Trouble);
        Assert.NotNull(Incidents(server).Trouble);
        Assert.Empty(Alerts(server).Active);
        var health = await server.SendAsync(HttpMethod.Get, "/api/health", (await server.SignInAsync()).Access);
        Assert.Contains("nothing is mended", await health.Content.ReadAsStringAsync(Stop), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_goes_on_for_longer_than_events_are_kept_is_told_again_and_the_rest_goes_with_them()
    {
        await using var server = await TestServer.StartAsync([("Events:KeepDays", "8")], data: _folder.File("data"));
        var (book, events) = (Alerts(server), server.Services.GetRequiredService<EventLog>());
        var (goesOn, over) = (
            await book.RaiseAsync(Some(book), Stop),
            await book.RaiseAsync(Some(book) with { Target = "guest/105" }, Stop)
        );
        await book.ClearAsync(over.Id, "Over.", Stop);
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
                Stop
            );
            await book.Entries.RetainAsync(server.Time.GetUtcNow(), Stop);
        }

        Assert.Equal(goesOn.Id, Assert.Single(book.Active).Id);
        Assert.NotEmpty(await events.SinceAsync(0, "alert", 100, Stop));
        Assert.Null(await book.Entries.FindAsync(over.Id, Stop));
    }

    [Fact]
    public async Task Changes_at_the_same_time_all_count()
    {
        await using var server = await StartAsync();
        var alert = await Alerts(server).RaiseAsync(Some(Alerts(server)), Stop);
        await Task.WhenAll(
            Enumerable
                .Range(0, 50)
                .Select(i =>
                    Alerts(server).ChangeAsync(alert.Id, a => a with { Why = [.. a.Why, new($"{i}", "")] }, null, Stop)
                )
        );
        Assert.Equal(50, Assert.Single(Alerts(server).Active).Why.Count);
    }

    [Fact]
    public async Task A_record_that_is_too_long_for_an_event_is_kept_without_some_of_its_evidence()
    {
        await using var server = await StartAsync();
        var alert = await Alerts(server)
            .RaiseAsync(
                Some(Alerts(server)) with
                {
                    Why = [.. Enumerable.Range(0, 100).Select(i => new Evidence($"{i}", new string('x', 1000)))],
                },
                Stop
            );
        Assert.InRange(alert.Why.Count, 5, 15);
        Assert.Equal("0", alert.Why[0].What);
    }

    public void Dispose() => _folder.Dispose();

    private Task<TestServer> StartAsync() => TestServer.StartAsync(data: _folder.File("data"));

    private static AlertBook Alerts(TestServer server) => server.Services.GetRequiredService<AlertBook>();

    [Fact]
    public void An_incident_that_was_stored_before_there_were_offers_has_none()
    {
        const string Stored =
            """{"id":"i1","state":"open","kind":"guest-crashed","cluster":"lab","target":"guest/104","name":"jellyfin (104)","severity":"critical","summary":"It crashed.","alerts":["a1"],"openedAt":"2026-06-01T12:00:00+00:00","evidence":[],"attempts":[]}""";

        var read = JsonSerializer.Deserialize(Stored, MonitoringJson.Default.Incident)!;

        Assert.Empty(read.Offers);
        Assert.Null(read.Shorter());
    }

    private static IncidentBook Incidents(TestServer server) => server.Services.GetRequiredService<IncidentBook>();

    private static Alert Some(AlertBook book) =>
        new()
        {
            Id = book.NewId(),
            Kind = Kinds.GuestCrashed,
            Cluster = "lab",
            Target = "guest/104",
            Node = "pve1",
            Name = "jellyfin (104)",
            Severity = AlertSeverity.Critical,
            Summary = "jellyfin (104) crashed.",
            RaisedAt = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero),
        };

    private static Incident Some(IncidentBook book, Alert alert) =>
        new()
        {
            Id = book.NewId(),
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

    private List<string> Rows()
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText =
            "SELECT family || id || cluster || open || event || data FROM monitor_entries UNION ALL SELECT family || event FROM monitor_followed ORDER BY 1";
        using var reader = command.ExecuteReader();
        var rows = new List<string>();
        while (reader.Read())
        {
            rows.Add(reader.GetString(0));
        }

        return rows;
    }

    private void Change(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    private SqliteConnection Open()
    {
        var connection = new SqliteConnection($"Data Source={_folder.File("data/jarvis.db")};Pooling=False");
        connection.Open();
        return connection;
    }
}
