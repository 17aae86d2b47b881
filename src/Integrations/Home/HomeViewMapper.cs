namespace Jarvis.Integrations.Home;

/// <summary>Maps exposed entities to API views, using their configured names.</summary>
internal static class HomeViewMapper
{
    public static IReadOnlyList<ThermostatView> Thermostats(HomeSettings settings, HomeSnapshot snapshot) =>
        [.. Exposed(settings, snapshot, "climate").Select(e => ToView(e.Exposed, e.Current, settings))];

    public static IReadOnlyList<LockView> Locks(HomeSettings settings, HomeSnapshot snapshot) =>
        [.. Exposed(settings, snapshot, "lock").Select(e => ToView(e.Exposed, e.Current))];

    public static IReadOnlyList<HomeEntityView> OtherEntities(HomeSettings settings, HomeSnapshot snapshot) =>
        [
            .. from exposed in settings.Entities
            where exposed.Domain is not ("climate" or "lock")
            let entity = snapshot.Entities.GetValueOrDefault(exposed.Id)
            select new HomeEntityView(
                exposed.Id,
                exposed.Name,
                entity?.State ?? "unavailable",
                entity?.Unit,
                entity?.ChangedAt ?? default
            ),
        ];

    public static ThermostatView ToView(ExposedEntity exposed, HomeEntity? entity, HomeSettings settings) =>
        new(
            exposed.Id,
            exposed.Name,
            entity?.State ?? "unavailable",
            entity?.Climate?.Action,
            entity?.Climate?.Current,
            entity?.Climate?.Target,
            Math.Max(settings.LeastTemperature, entity?.Climate?.Min ?? settings.LeastTemperature),
            Math.Min(settings.MostTemperature, entity?.Climate?.Max ?? settings.MostTemperature),
            entity?.Climate?.Modes ?? []
        );

    public static LockView ToView(ExposedEntity exposed, HomeEntity? entity) =>
        new(
            exposed.Id,
            exposed.Name,
            entity is not null && Enum.TryParse<LockState>(entity.State, ignoreCase: true, out var state)
                ? state
                : LockState.Unknown,
            entity?.ChangedAt ?? default
        );

    private static IEnumerable<(ExposedEntity Exposed, HomeEntity? Current)> Exposed(
        HomeSettings settings,
        HomeSnapshot snapshot,
        string domain
    ) =>
        from exposed in settings.Entities
        where exposed.Domain == domain
        select (exposed, snapshot.Entities.GetValueOrDefault(exposed.Id));
}
