using System.Data.Common;
using System.Text.Json;
using Dapper;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Stores the images that tool calls captured, keyed by the call's audit ID, so that a conversation can show them
/// again. They have the same retention as face events.
/// </summary>
internal sealed class CameraImageStore(
    AppDb db,
    Documents<CameraRules> cameraRules,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "camera image cleanup")
{
    private const string Root = "/api/cameras/pictures/";
    private const string Extension = ".jpg";

    [Limit("Stored camera images from conversations and MCP")]
    private const int MaxImages = 500;

    [Limit("Retention of camera images from conversations and MCP")]
    private static readonly TimeSpan Retention = TimeSpan.FromDays(30);

    private volatile bool _hasImages;

    /// <summary>Saves an image and returns its URL path on this server.</summary>
    /// <exception cref="DbException">The image cannot be saved.</exception>
    public async Task<string> SaveAsync(string id, byte[] jpeg, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    INSERT OR REPLACE INTO camera_pictures (id, at, jpeg) VALUES (@id, @at, @jpeg);
                    DELETE FROM camera_pictures
                    WHERE id IN (SELECT id FROM camera_pictures ORDER BY at DESC LIMIT -1 OFFSET @max)
                    """,
                    new
                    {
                        id,
                        at = time.GetUtcNow(),
                        jpeg = (object)jpeg,
                        max = MaxImages,
                    }
                ),
            cancellationToken
        );
        _hasImages = true;
        Wake();
        return Root + id + Extension;
    }

    /// <exception cref="DbException">The database cannot be read.</exception>
    public Task<byte[]?> FindAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<byte[]>("SELECT jpeg FROM camera_pictures WHERE id = @id", new { id }),
            cancellationToken
        );

    /// <summary>
    /// Returns the image that a tool result refers to, for an external client. The client's model is unknown, so the
    /// image is withheld, with a reason, unless the camera's images may leave the local network. Both values are null
    /// if the result has no image or it cannot be read.
    /// </summary>
    public async Task<(byte[]? Jpeg, string? Withheld)> GetForToolResultAsync(
        JsonElement result,
        CancellationToken cancellationToken
    )
    {
        if (
            result.ValueKind is not JsonValueKind.Object
            || JsonFields.GetString(result, "imageUrl") is not { } path
            || !path.StartsWith(Root, StringComparison.Ordinal)
            || !path.EndsWith(Extension, StringComparison.Ordinal)
        )
        {
            return default;
        }

        var camera = JsonFields.GetString(result, "camera") ?? "";
        try
        {
            return (await cameraRules.GetAsync(cancellationToken)).Cloud.Contains(camera)
                ? (await FindAsync(path[Root.Length..^Extension.Length], cancellationToken), null)
                : (
                    null,
                    $"The image is withheld from external clients because images from {camera} may not leave the "
                        + $"local network. An administrator can allow this in Jarvis under Settings → Cameras."
                );
        }
        catch (DbException)
        {
            return default;
        }
    }

    protected override TimeSpan Period => TimeSpan.FromHours(1);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override bool IsIdle => !_hasImages;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var cutoff = time.GetUtcNow() - Retention;
        await db.WriteAsync(
            connection =>
            {
                connection.Execute("DELETE FROM camera_pictures WHERE at < @cutoff", new { cutoff });
                _hasImages = connection.ExecuteScalar<bool>("SELECT EXISTS (SELECT 1 FROM camera_pictures)");
            },
            cancellationToken
        );
    }
}
