namespace Jarvis.Assistant.Chat;

/// <summary>What a standing request waits for. The names are stored, and are values of a tool's argument.</summary>
public enum StandingCondition
{
    MemoryAbove,
    CpuAbove,
    DiskAbove,
    AnyUsageAbove,
    DownOrAnyUsageAbove,
    Up,
    Down,
    BackupFinished,
    MigrationFinished,
    RestoreFinished,
    TaskFinished,
    ResilverFinished,
    ScrubFinished,
}
