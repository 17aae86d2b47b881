using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Lets a feature check the changes of Proxmox settings that concern it. It is called for every kind of object.</summary>
internal interface ISettingRules
{
    /// <summary>Adds warnings and targets to the plan.</summary>
    /// <exception cref="WrongStateException">The change is refused.</exception>
    Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken);

    /// <summary>Does what the plan has announced for the time before the request. An exception stops the change.</summary>
    Task BeforeWriteAsync(SettingEdit edit, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Discards what the feature has cached, after a request was sent.</summary>
    void Invalidate(SettingEdit edit) { }
}
