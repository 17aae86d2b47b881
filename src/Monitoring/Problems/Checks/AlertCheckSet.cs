namespace Jarvis.Monitoring.Problems;

/// <summary>The implementations of <see cref="IAlertCheck"/> that this process runs.</summary>
internal sealed class AlertCheckSet(IReadOnlyList<Type> types)
{
    public IEnumerable<IAlertCheck> Create(IServiceProvider services) =>
        types.Select(type => (IAlertCheck)ActivatorUtilities.CreateInstance(services, type));
}
