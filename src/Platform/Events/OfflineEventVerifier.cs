using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

/// <summary>Verifies the hash chain from outside the server.</summary>
internal static class OfflineEventVerifier
{
    /// <exception cref="DbException">The file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The key is missing or invalid.</exception>
    /// <exception cref="OperationCanceledException">The verification was cancelled.</exception>
    public static VerifyResult Verify(DataFolder folder, CancellationToken cancellationToken)
    {
        var keyPath = folder.File("events.key");
        if (!File.Exists(keyPath))
        {
            throw new InvalidDataException("events.key is missing, so the events cannot be verified.");
        }

        return DatabaseInspector.Read(folder.File("events.db"), connection =>
            new EventVerifier(connection).Verify(ChainKey.Load(keyPath), cancellationToken)
        );
    }
}
