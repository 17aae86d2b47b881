namespace Jarvis.Server.Operations.Settings;

/// <summary>Lets a feature check the changes of Proxmox settings that concern it. It is called for every kind of object.</summary>
internal interface ISettingRules
{
    /// <summary>Adds warnings and targets to the plan.</summary>
    /// <exception cref="Jarvis.Safety.WrongStateException">The change is refused.</exception>
    Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken);

    /// <summary>Discards what the feature has cached, after a request was sent.</summary>
    void Invalidate(SettingEdit edit) { }
}
