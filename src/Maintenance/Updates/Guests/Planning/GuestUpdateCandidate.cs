using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>What the plan has found out about a guest. The parts that could not be read in time are null.</summary>
internal sealed class GuestUpdateCandidate(GuestHandle handle)
{
    public GuestHandle Handle => handle;
    public string Name => handle.Guest.DisplayName;
    public string? Lock { get; set; }

    public string? SkipReason { get; set; }

    public CauseCode? SkipCause { get; set; }
    public int Checks { get; set; }

    /// <summary>The disks, devices and settings whose data the snapshot or backup does not contain.</summary>
    public List<string> Uncovered { get; } = [];

    /// <summary>Sentences about its snapshot or backup.</summary>
    public List<PlanWarning> RestorePointWarnings { get; } = [];

    /// <summary>Null if it gets a snapshot.</summary>
    public string? BackupStorage { get; set; }

    /// <summary>Why Jarvis would not restore its backup.</summary>
    public string? RestoreObstacle { get; set; }

    /// <summary>A clause from <see cref="RollbackRisks"/>.</summary>
    public string? RollbackRisk { get; set; }

    /// <summary>The Compose containers that differ from their files.</summary>
    public IReadOnlyList<GuestContainer> Reconfigured { get; set; } = [];
    public bool IsConfigCompared { get; set; }
    public string? ReleaseWarning { get; set; }
    public GuestSystem? System { get; set; }
    public GuestReport? Report { get; set; }
    public UpdateSelection? Selection { get; set; }

    /// <summary>Why Jarvis would not roll it back by itself.</summary>
    public string? RollbackObstacle => RestoreObstacle ?? RollbackRisk;
}
