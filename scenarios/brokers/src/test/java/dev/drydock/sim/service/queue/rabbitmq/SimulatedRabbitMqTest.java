package dev.drydock.sim.service.queue.rabbitmq;

import dev.drydock.sim.service.spec.RabbitMqSpec;

/** The oracles against the model. */
class SimulatedRabbitMqTest extends RabbitMqOracles {
    @Override
    ScriptedQueue queue(RabbitMqSpec spec) {
        return new ModelQueue(spec);
    }
}
