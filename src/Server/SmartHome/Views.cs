namespace Jarvis.Server.SmartHome;

/// <summary>What is exposed of the house, under the names that it has here.</summary>
internal static class Views
{
    public static IReadOnlyList<ThermostatView> Thermostats(HomeSettings settings, HouseNow now) =>
        [.. Exposed(settings, now, "climate").Select(e => Of(e.Exposed, e.Now, settings))];

    public static IReadOnlyList<LockView> Locks(HomeSettings settings, HouseNow now) =>
        [.. Exposed(settings, now, "lock").Select(e => Of(e.Exposed, e.Now))];

    public static IReadOnlyList<ThingView> Things(HomeSettings settings, HouseNow now) =>
        [
            .. from exposed in settings.Entities
            where exposed.Domain is not ("climate" or "lock")
            let entity = now.Entities.GetValueOrDefault(exposed.Id)
            select new ThingView(
                exposed.Id,
                exposed.Name,
                entity?.State ?? "unavailable",
                entity?.Unit,
                entity?.ChangedAt ?? default
            ),
        ];

    public static ThermostatView Of(ExposedEntity exposed, HomeEntity? now, HomeSettings settings) =>
        new(
            exposed.Id,
            exposed.Name,
            now?.State ?? "unavailable",
            now?.Climate?.Action,
            now?.Climate?.Current,
            now?.Climate?.Target,
            Math.Max(settings.LeastTemperature, now?.Climate?.Least ?? settings.LeastTemperature),
            Math.Min(settings.MostTemperature, now?.Climate?.Most ?? settings.MostTemperature),
            now?.Climate?.Modes ?? []
        );

    public static LockView Of(ExposedEntity exposed, HomeEntity? now) =>
        new(
            exposed.Id,
            exposed.Name,
            now is not null && Enum.TryParse<LockState>(now.State, ignoreCase: true, out var state)
                ? state
                : LockState.Unknown,
            now?.ChangedAt ?? default
        );

    private static IEnumerable<(ExposedEntity Exposed, HomeEntity? Now)> Exposed(
        HomeSettings settings,
        HouseNow now,
        string domain
    ) =>
        from exposed in settings.Entities
        where exposed.Domain == domain
        select (exposed, now.Entities.GetValueOrDefault(exposed.Id));
}
