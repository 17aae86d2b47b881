using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Events;

/// <summary>An event log in its own folder, which can be closed, tampered with and reopened.</summary>
internal sealed class EventLogFixture : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private EventLog? _log;

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
    public string Folder => _folder.Path;
    public EventLog Log => _log ?? throw new InvalidOperationException("Not open.");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static NewEvent CreateEvent(
        string summary = "It happened.",
        string type = "guest.stopped",
        Severity severity = Severity.Info,
        string? target = null
    ) =>
        new()
        {
            Type = type,
            Severity = severity,
            Source = Source.Monitor,
            Summary = summary,
            Target = target,
            Cluster = "lab",
        };

    public static async Task<EventLogFixture> OpenAsync()
    {
        var fixture = new EventLogFixture();
        await fixture.ReopenAsync();
        return fixture;
    }

    public static EventLogFixture CreateClosed() => new();

    // The callback receives the log before it is started.
    public async Task ReopenAsync(int keepDays = 90, string? folder = null, Action<EventLog>? beforeStart = null)
    {
        await CloseAsync();
        _log = new EventLog(
            new DataFolder(folder ?? Folder),
            new EventsOptions { KeepDays = keepDays, PersonalEventTypes = { "camera.face" } },
            new(Meters.CreateFactory()),
            Time,
            NullLogger<EventLog>.Instance
        );
        beforeStart?.Invoke(_log);
        await _log.StartAsync(Cancellation);
    }

    public async Task CloseAsync()
    {
        if (_log is null)
        {
            return;
        }

        await _log.StopAsync(Cancellation);
        _log.Dispose();
        _log = null;
    }

    public async Task AppendAsync(int count)
    {
        for (var i = 0; i < count; i++)
        {
            await Log.AppendAsync(CreateEvent($"Event {i}"), Cancellation);
        }
    }

    /// <summary>Drops the protective triggers and modifies the database directly.</summary>
    public void Tamper(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={Path.Combine(Folder, "events.db")};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "DROP TRIGGER events_keep; DROP TRIGGER events_stay; DROP TRIGGER texts_keep; " + sql;
        command.ExecuteNonQuery();
    }

    public object? ExecuteScalar(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={Path.Combine(Folder, "events.db")};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        _folder.Dispose();
    }
}
