namespace Jarvis.Server.Tests;

/// <summary>Adds workers to every server that the tests of this class start, whichever rig starts it.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class WithWorkersAttribute(WorkerGroups groups) : Attribute
{
    public WorkerGroups Groups => groups;
}
