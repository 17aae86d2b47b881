namespace Jarvis.Server.Tests;

/// <summary>The workers that a test server runs in addition to the basic ones. <see cref="TestWorkers"/> lists them.</summary>
[Flags]
internal enum WorkerGroups
{
    None = 0,

    /// <summary>Evaluates the clusters. Adds API calls, alerts and audit rows at moments that a test does not control.</summary>
    Monitor = 1 << 0,

    /// <summary>Incidents, fixes, investigations, service checks, and periodic or requested health checks.</summary>
    Incidents = 1 << 1,
    Notifications = 1 << 2,

    /// <summary>Chat outcomes, memory, standing requests and Telegram.</summary>
    Assistant = 1 << 3,

    /// <summary>Schedules, power plans, and the cleanup after updates and guest changes.</summary>
    Automation = 1 << 4,
    Backups = 1 << 5,
    Apps = 1 << 6,

    /// <summary>Terminal timeouts and sensors.</summary>
    Hosts = 1 << 7,

    /// <summary>Home Assistant, presence and cameras.</summary>
    Home = 1 << 8,
    Watchers = 1 << 9,

    /// <summary>Every worker that is in no other group, such as those of accounts, the setup and the demo.</summary>
    Other = 1 << 10,

    /// <summary>
    /// The health checks of a new cluster and after a fix. Not part of <see cref="All"/>, because they would collide with
    /// the checks that a test starts, and use up its scripted model.
    /// </summary>
    AutomaticHealthChecks = 1 << 11,

    Monitoring = Monitor | Incidents,
    AllButMonitor =
        Incidents | Notifications | Assistant | Automation | Backups | Apps | Hosts | Home | Watchers | Other,
    All = Monitor | AllButMonitor,
}
