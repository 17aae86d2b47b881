using System.Text.Json;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.SmartHome;

/// <summary>Pictures that somebody had shown or looked at by a tool, each under the audit id of that call: a conversation shows them again as
/// they were. They go after as many days as faces do.</summary>
internal sealed partial class KeptPictures(AppDb db, CameraStore cameras, TimeProvider time, ILogger<KeptPictures> log)
    : BackgroundService
{
    internal const string Table =
        "CREATE TABLE camera_pictures (id TEXT PRIMARY KEY, at INTEGER NOT NULL, jpeg BLOB NOT NULL) WITHOUT ROWID";
    private const string Root = "/api/cameras/pictures/";
    private const string Ending = ".jpg";
    private const int Most = 500;
    private static readonly TimeSpan Kept = TimeSpan.FromDays(30);
    private static readonly TimeSpan LookEvery = TimeSpan.FromHours(1);

    /// <summary>Gives the path under which this server has it.</summary>
    /// <exception cref="SqliteException">It cannot be kept.</exception>
    public async Task<string> KeepAsync(string id, byte[] jpeg, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
            {
                connection.Run(
                    "INSERT OR REPLACE INTO camera_pictures VALUES ($0, $1, $2)",
                    id,
                    time.GetUtcNow().ToUnixTimeMilliseconds(),
                    jpeg
                );
                connection.Run(
                    "DELETE FROM camera_pictures WHERE id IN (SELECT id FROM camera_pictures ORDER BY at DESC LIMIT -1 OFFSET $0)",
                    Most
                );
            },
            cancellationToken
        );
        return Root + id + Ending;
    }

    /// <exception cref="SqliteException">The database cannot be read.</exception>
    public Task<byte[]?> FindAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command("SELECT jpeg FROM camera_pictures WHERE id = $0", id);
                return command.ExecuteScalar() as byte[];
            },
            cancellationToken
        );

    /// <summary>The picture that the result of a tool tells the path of, for a program: which model looks through it nobody here knows, so that it
    /// has pictures only of cameras whose pictures may leave the own network. Neither when the result tells of none, or it cannot be read.</summary>
    public async Task<(byte[]? Jpeg, string? Withheld)> InAsync(JsonElement result, CancellationToken cancellationToken)
    {
        if (
            result.ValueKind is not JsonValueKind.Object
            || Sighting.Text(result, "picture") is not { } path
            || !path.StartsWith(Root, StringComparison.Ordinal)
            || !path.EndsWith(Ending, StringComparison.Ordinal)
        )
        {
            return default;
        }

        var camera = Sighting.Text(result, "camera") ?? "";
        try
        {
            return (await cameras.RulesAsync(cancellationToken)).Cloud.Contains(camera)
                ? (await FindAsync(path[Root.Length..^Ending.Length], cancellationToken), null)
                : (
                    null,
                    $"The picture itself is not given to programs: an administrator has not allowed that pictures of {camera} leave the own network. They do so in Jarvis under Settings, Cameras."
                );
        }
        catch (SqliteException)
        {
            return default;
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(LookEvery, time);
        do
        {
            try
            {
                await db.WriteAsync(
                    connection =>
                        connection.Run(
                            "DELETE FROM camera_pictures WHERE at < $0",
                            (time.GetUtcNow() - Kept).ToUnixTimeMilliseconds()
                        ),
                    stoppingToken
                );
            }
            catch (SqliteException e)
            {
                LogKept(e.Message);
            }
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Old pictures of cameras cannot be deleted now: {Why}")]
    private partial void LogKept(string why);
}
