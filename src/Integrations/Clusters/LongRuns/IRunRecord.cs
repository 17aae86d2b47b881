namespace Jarvis.Integrations.Clusters;

/// <summary>The stored progress of a long run. It is saved before each step, so that a restart loses nothing.</summary>
internal interface IRunRecord
{
    Guid Id { get; }

    string Cluster { get; }

    DateTimeOffset StartedAt { get; }
}
