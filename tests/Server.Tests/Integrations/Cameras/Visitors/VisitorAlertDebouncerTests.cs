using Jarvis.Integrations.Cameras;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>Which visitors trigger an alert, tested with a fake clock.</summary>
public sealed class VisitorAlertDebouncerTests
{
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly CameraRules _rules = new() { Entrances = ["front_door", "back_door"] };
    private readonly VisitorAlertDebouncer _debouncer;
    private int _count;

    public VisitorAlertDebouncerTests() => _debouncer = new(_time);

    [Fact]
    public void A_face_recognized_within_the_timeout_names_the_waiting_visitor()
    {
        var anna = NewDetection();
        Assert.Equal(default, _debouncer.OnDetection(anna, _rules));
        AdvanceSeconds(2.9);
        Assert.Empty(_debouncer.TakeDue(_rules));

        var (alerted, face) = _debouncer.OnDetection(anna with { Name = "Anna" }, _rules);

        Assert.Equal(("Anna", "Anna"), (alerted?.Name, face?.Name));
        AdvanceSeconds(60);
        Assert.Empty(_debouncer.TakeDue(_rules));
        Assert.Equal(default, _debouncer.OnDetection(anna with { Name = "Anna" }, _rules));
    }

    [Fact]
    public void An_unknown_visitor_is_reported_once_after_three_seconds_and_a_later_face_is_only_recorded()
    {
        var stranger = NewDetection();
        _debouncer.OnDetection(stranger, _rules);
        AdvanceSeconds(3);

        // A slow poll response says nothing about the last second.
        Assert.Empty(_debouncer.TakeDue(_rules, asOf: _debouncer.NextDue - TimeSpan.FromSeconds(1)));
        Assert.Null(Assert.Single(_debouncer.TakeDue(_rules)).Name);

        var (alerted, face) = _debouncer.OnDetection(stranger with { Name = "Ben" }, _rules);
        Assert.Equal((null, "Ben"), (alerted, face?.Name));
        Assert.Empty(_debouncer.TakeDue(_rules));
    }

    [Fact]
    public void The_cooldown_applies_per_camera()
    {
        Assert.Equal(["front_door"], GetAlertedCameras(NewDetection()));
        AdvanceSeconds(120);
        Assert.Empty(GetAlertedCameras(NewDetection()));
        Assert.Equal(["back_door"], GetAlertedCameras(NewDetection("back_door")));
        AdvanceSeconds(181);
        Assert.Equal(["front_door"], GetAlertedCameras(NewDetection()));
    }

    [Fact]
    public void A_known_visitor_does_not_suppress_the_alert_for_an_unknown_one()
    {
        Assert.Equal("Anna", _debouncer.OnDetection(NewDetection() with { Name = "Anna" }, _rules).Alert?.Name);
        Assert.Null(_debouncer.OnDetection(NewDetection() with { Name = "Ben" }, _rules).Alert);
        Assert.Equal(["front_door"], GetAlertedCameras(NewDetection()));
        Assert.Null(_debouncer.OnDetection(NewDetection() with { Name = "Anna" }, _rules).Alert);
    }

    [Fact]
    public void Only_a_recent_confirmed_person_at_an_entrance_triggers_an_alert()
    {
        Assert.Empty(GetAlertedCameras(NewDetection() with { Label = "cat" }));
        Assert.Empty(GetAlertedCameras(NewDetection() with { IsFalsePositive = true }));
        Assert.Empty(GetAlertedCameras(NewDetection("garden")));
        Assert.Empty(GetAlertedCameras(NewDetection() with { Start = _time.GetUtcNow().AddHours(-1) }));
        var before = NewDetection();
        _debouncer.SetBaseline([before], _time.GetUtcNow().AddSeconds(1), _rules);
        Assert.Empty(GetAlertedCameras(before));
        Assert.Empty(GetAlertedCameras(NewDetection(), _rules with { Alerts = false }));
        Assert.Equal(["front_door"], GetAlertedCameras(NewDetection()));
    }

    [Fact]
    public void After_a_restart_missed_visitors_are_reported_and_none_twice()
    {
        var (alerted, inCooldown, missed, old) = (
            NewDetection(),
            NewDetection(),
            NewDetection("back_door"),
            NewDetection("back_door") with
            {
                Start = _time.GetUtcNow().AddMinutes(-9),
            }
        );
        _debouncer.Restore(new(alerted, null), wasAlerted: true);
        AdvanceSeconds(360);

        _debouncer.SetBaseline([missed, inCooldown, alerted, old], _time.GetUtcNow().AddMinutes(-10), _rules);
        foreach (var detection in new[] { alerted, inCooldown, missed })
        {
            _debouncer.OnDetection(detection, _rules);
        }

        AdvanceSeconds(3);

        Assert.Equal([missed.Id], _debouncer.TakeDue(_rules).Select(a => a.Detection.Id));
        Assert.Equal("Anna", _debouncer.OnDetection(alerted with { Name = "Anna" }, _rules).Face?.Name);
    }

    [Theory]
    [InlineData("front_door", true)]
    [InlineData("FrontDoor", true)]
    [InlineData("door2", true)]
    [InlineData("doorbell-cam", true)]
    [InlineData("driveway", true)]
    [InlineData("garden_gate_1", true)]
    [InlineData("indoor_kitchen", false)]
    [InlineData("outdoor_pool", false)]
    [InlineData("central_hall", false)]
    public void Entrances_are_inferred_from_whole_words_in_the_camera_name(string camera, bool entrance) =>
        Assert.Equal(entrance, new CameraRules().IsEntrance(camera));

    [Fact]
    public void Every_visitor_is_unknown_when_faces_are_off()
    {
        var rules = _rules with { Faces = false };
        Assert.Equal(default, _debouncer.OnDetection(NewDetection() with { Name = "Anna" }, rules));
        AdvanceSeconds(3);
        Assert.Null(Assert.Single(_debouncer.TakeDue(rules)).Name);
    }

    private FrigateDetection NewDetection(string camera = "front_door") =>
        new()
        {
            Id = $"{++_count}.5-abc",
            Camera = camera,
            Label = "person",
            Start = _time.GetUtcNow(),
        };

    /// <summary>Reports a visitor who is never recognized, and returns the cameras that raise an alert.</summary>
    private IEnumerable<string> GetAlertedCameras(FrigateDetection detection, CameraRules? rules = null)
    {
        _debouncer.OnDetection(detection, rules ?? _rules);
        AdvanceSeconds(3);
        return [.. _debouncer.TakeDue(rules ?? _rules).Select(a => a.Detection.Camera)];
    }

    private void AdvanceSeconds(double seconds) => _time.Advance(TimeSpan.FromSeconds(seconds));
}
