using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Finds a backup server by its key or name, as its tools do.</summary>
internal sealed class PbsReferenceLookup(PbsRegistry registry) : IReferenceLookup
{
    public IReadOnlyList<ReferenceKind> Kinds => [ReferenceKind.BackupServer];

    public async Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken) =>
        !(await registry.ListWithDemoAsync(cancellationToken)).Any(server =>
            server.Settings.Key == target.Id || target.IsSame(new(ReferenceKind.BackupServer, server.Settings.Name))
        );
}
